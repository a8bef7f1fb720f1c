package network.mandala.bridge.v2;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import network.mandala.bridge.project.ProjectNamespace;
import network.mandala.bridge.route.Call;
import network.mandala.crds.project.Project;
import network.mandala.kubernetes.FieldManager;
import network.mandala.kubernetes.agent.DataConflict;
import network.mandala.kubernetes.agent.RemovedData;
import network.mandala.kubernetes.agent.RemovedVolume;
import network.mandala.runtime.http.Reply;

/** The removed volumes of a project's agents. */
public final class RemovedDataResource {
  private static final int MAX_NAME = 63;

  /** The number of claims that a project may have. */
  private static final int MAX_VOLUMES = 100;

  private final KubernetesClient client;

  public RemovedDataResource(KubernetesClient client) {
    this.client = client;
  }

  public Reply list(Call call, Project project) {
    new Parameters(call.search()).failIfAnythingIsWrong();
    return Reply.ok(Map.of("items", data(project).list()));
  }

  public Reply restore(Call call, Project project) {
    return request(call, data(project)::restore);
  }

  public Reply purge(Call call, Project project) {
    return request(call, data(project)::purge);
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
    try {
      return Reply.json(
          202,
          Map.of(
              "items",
              operation.apply(
                  agent, volumes.valueStream().map(JsonNode::asText).collect(Collectors.toSet()))));
    } catch (DataConflict e) {
      throw Problem.of(ProblemType.CONFLICT, e.getMessage());
    }
  }

  private RemovedData data(Project project) {
    return new RemovedData(client, FieldManager.BRIDGE, ProjectNamespace.of(project));
  }
}
