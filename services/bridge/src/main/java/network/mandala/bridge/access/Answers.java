package network.mandala.bridge.access;

import network.mandala.access.AccessApi.Answer;
import network.mandala.runtime.http.Reply;

/** Makes what the proxy sends to a caller in place of the agent's answer. */
public final class Answers {
  private Answers() {}

  public static Answer of(Reply reply) {
    return new Answer(reply.status(), reply.headers(), reply.body());
  }

  /** A JSON object with the single member {@code error}. */
  public static Answer error(int status, String error) {
    return of(Reply.error(status, error));
  }
}
