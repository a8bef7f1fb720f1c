package network.mandala.bridge.user;

import java.util.Map;
import network.mandala.bridge.route.Call;
import network.mandala.runtime.http.Reply;

/** Registration of identity keys. */
public final class UserEndpoints {
  private final Users users;

  public UserEndpoints(Users users) {
    this.users = users;
  }

  /** Idempotent. */
  public Reply register(Call call) {
    users.register(call.identity());
    return Reply.ok(Map.of("message", "User registered", "userCount", users.count()));
  }
}
