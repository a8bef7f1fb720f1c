package network.mandala.runtime.http;

/** Rejects a request with a given reply. */
public final class Refusal extends RuntimeException {
  private final transient Reply reply;

  public Refusal(Reply reply) {
    super("refused with " + reply.status(), null, false, false);
    this.reply = reply;
  }

  /** With the body of {@link Reply#error}. */
  public static Refusal of(int status, String error) {
    return new Refusal(Reply.error(status, error));
  }

  /** Also closes the connection, because what follows on it cannot be read as a request. */
  static Refusal closing(int status, String error) {
    return new Refusal(Reply.error(status, error).with("connection", "close"));
  }

  static Refusal tooLarge(long most) {
    return of(413, "The body is larger than " + most + " bytes");
  }

  public Reply reply() {
    return reply;
  }

  /** The body's {@code error} member; empty if there is none. */
  public String error() {
    return JsonBody.parseObject(reply.body()).path("error").asText("");
  }
}
