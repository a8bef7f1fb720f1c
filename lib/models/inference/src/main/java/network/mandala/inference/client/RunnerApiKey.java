package network.mandala.inference.client;

/** A Runner's bearer token. {@link #toString} does not reveal it. */
public final class RunnerApiKey {
  public static final RunnerApiKey NONE = new RunnerApiKey("");

  private final String value;

  public RunnerApiKey(String value) {
    this.value = value.strip();
  }

  boolean isNone() {
    return value.isEmpty();
  }

  String bearer() {
    return "Bearer " + value;
  }

  @Override
  public String toString() {
    return isNone() ? "no API key" : "an API key";
  }
}
