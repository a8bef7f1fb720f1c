package network.mandala.bridge.v2;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import network.mandala.bridge.route.Call;
import network.mandala.bridge.tenant.Tenants;
import network.mandala.crds.project.Project;
import network.mandala.runtime.http.Reply;
import network.mandala.tenant.api.view.RemovedVolume;

/** The removed volumes of a project's agents. */
public final class RemovedDataResource {
  private static final int MAX_NAME = 63;

  /** The number of claims that a project may have. */
  private static final int MAX_VOLUMES = 100;

  private final Tenants tenants;

  public RemovedDataResource(Tenants tenants) {
    this.tenants = tenants;
  }

  public Reply list(Call call, Project project) {
    new Parameters(call.search()).failIfAnythingIsWrong();
    return Reply.ok(Map.of("items", tenants.of(call, project).volumes().list()));
  }

  public Reply restore(Call call, Project project) {
    return request(call, tenants.of(call, project).volumes()::restore);
  }

  public Reply purge(Call call, Project project) {
    return request(call, tenants.of(call, project).volumes()::purge);
  }

  private static Reply request(
      Call call, BiFunction<String, Set<String>, List<RemovedVolume>> operation) {
    var in = new Fields(call.body());
    in.require("agent");
    var agent = in.text("agent", MAX_NAME).orElse("");
    var volumes = in.value("volumes");
    if (!(volumes.isMissingNode() || volumes.isArray())
        || volumes.size() > MAX_VOLUMES
        || !volumes
            .valueStream()
            .allMatch(name -> name.isTextual() && name.asText().length() <= MAX_NAME)) {
      in.wrong("volumes", "must be an array of at most " + MAX_VOLUMES + " names");
    }
    in.failIfAnythingIsWrong();

    return Reply.json(
        202,
        Map.of(
            "items",
            operation.apply(
                agent, volumes.valueStream().map(JsonNode::asText).collect(Collectors.toSet()))));
  }
}
