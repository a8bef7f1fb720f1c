package network.mandala.bridge.v2;

import java.util.Arrays;
import java.util.Map;
import network.mandala.bridge.route.Call;
import network.mandala.bridge.user.Users;
import network.mandala.runtime.http.IncomingRequest;
import network.mandala.runtime.http.Reply;

/** The routes outside any project: registration and API documentation. */
public final class RootResource {
  private final Users users;

  public RootResource(Users users) {
    this.users = users;
  }

  /** Idempotent. */
  public Reply register(Call call) {
    new Fields(call.body()).failIfAnythingIsWrong();
    users.register(call.identity());
    return Reply.ok(Map.of("identityKey", call.identity().hex()));
  }

  public static Reply document(IncomingRequest request, Map<String, String> variables) {
    return new Reply(
        200,
        Map.of("content-type", "application/json", "cache-control", "max-age=300"),
        OpenApi.document());
  }

  /** Describes a problem type. */
  public static Reply problem(IncomingRequest request, Map<String, String> variables) {
    var type =
        Arrays.stream(ProblemType.values())
            .filter(known -> known.word().equals(variables.get("type")))
            .findFirst()
            .orElseThrow(
                () -> Problem.of(ProblemType.NOT_FOUND, "There is no such type of problem"));
    return Reply.ok(Map.of("type", type.uri(), "title", type.title(), "status", type.status()));
  }
}
