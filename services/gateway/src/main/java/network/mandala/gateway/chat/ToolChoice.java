package network.mandala.gateway.chat;

/** Whether the model must call a tool. An empty name allows any. */
public record ToolChoice(Mode mode, String name) {
  public enum Mode {
    AUTO("auto"),
    NONE("none"),
    REQUIRED("required");

    private final String word;

    Mode(String word) {
      this.word = word;
    }

    public String word() {
      return word;
    }
  }

  public static final ToolChoice AUTO = new ToolChoice(Mode.AUTO, "");
  public static final ToolChoice NONE = new ToolChoice(Mode.NONE, "");
  public static final ToolChoice REQUIRED = new ToolChoice(Mode.REQUIRED, "");

  public static ToolChoice only(String name) {
    return new ToolChoice(Mode.REQUIRED, name);
  }
}
