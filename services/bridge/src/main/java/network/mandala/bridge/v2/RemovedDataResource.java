package network.mandala.bridge.v2;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import network.mandala.bridge.route.Call;
import network.mandala.bridge.tenant.Tenants;
import network.mandala.crds.project.Project;
import network.mandala.tenant.api.schema.Omittable;
import network.mandala.tenant.api.view.RemovedVolume;

/** The removed volumes of a project's agents. */
public record RemovedDataResource(Tenants tenants) {
  private static final int MAX_NAME = 63;

  /** The number of claims that a project may have. */
  private static final int MAX_VOLUMES = 100;

  record VolumeSelection(
      @Size(max = MAX_NAME) @JsonPropertyDescription("The agent, which may be deleted.")
          String agent,
      @Omittable("Names of removed volumes.") @Size(max = MAX_VOLUMES) List<String> volumes) {}

  record RemovedVolumes(@JsonPropertyDescription("Newest first.") List<RemovedVolume> items) {}

  @Route(value = "GET /v2/projects/:id/removed-data", like = "data.list")
  @Route.Doc("List removed volumes.")
  RemovedVolumes listRemovedData(Call call, Project project, Parameters.None query) {
    return new RemovedVolumes(tenants.of(call, project).volumes().list());
  }

  @Route(value = "POST /v2/projects/:id/removed-data/restore", like = "data.restore")
  @Route.Doc(
      "Restore removed volumes. Without `volumes`, those removed last. What they replace is kept as removed data.")
  @Route.Success(status = 202, text = "Requested; done when they are no longer listed.")
  RemovedVolumes restoreRemovedData(Call call, Project project, Fields<VolumeSelection> body) {
    return request(body, tenants.of(call, project).volumes()::restore);
  }

  @Route(value = "POST /v2/projects/:id/removed-data/purge", like = "data.purge")
  @Route.Doc("Delete removed volumes for good. Without `volumes`, all of the agent's removed ones.")
  @Route.Success(status = 202, text = "Requested; done when they are no longer listed.")
  RemovedVolumes purgeRemovedData(Call call, Project project, Fields<VolumeSelection> body) {
    return request(body, tenants.of(call, project).volumes()::purge);
  }

  private static RemovedVolumes request(
      Fields<VolumeSelection> in, BiFunction<String, Set<String>, List<RemovedVolume>> operation) {
    var selection = in.collect();
    var volumes = in.value("volumes");
    if (!(volumes.isMissingNode() || volumes.isArray())
        || volumes.size() > MAX_VOLUMES
        || !volumes
            .valueStream()
            .allMatch(name -> name.isTextual() && name.asText().length() <= MAX_NAME)) {
      in.wrong("volumes", "must be an array of at most " + MAX_VOLUMES + " names");
    }
    in.failIfAnythingIsWrong();

    return new RemovedVolumes(
        operation.apply(selection.agent(), new HashSet<>(selection.volumes())));
  }
}
