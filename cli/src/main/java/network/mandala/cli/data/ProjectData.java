package network.mandala.cli.data;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import network.mandala.cli.connection.Target;
import network.mandala.cli.console.Console;
import network.mandala.cli.follow.Polling;
import network.mandala.cli.follow.Progress;
import network.mandala.cli.project.RemoteProjects;
import network.mandala.cli.remote.BridgeClient;
import network.mandala.crds.project.Namespaces;
import network.mandala.http.Json;
import network.mandala.kubernetes.FieldManager;
import network.mandala.kubernetes.agent.RemovedData;
import network.mandala.kubernetes.agent.RemovedVolume;

/** Reaches {@link RemovedData} directly, or through the bridge. */
record ProjectData(Target target, String project, Console console) {

  List<RemovedVolume> list() {
    return switch (target) {
      case Target.Cluster cluster -> in(cluster).list();
      case Target.Remote remote -> volumes(remote.bridge().get(path(remote)));
    };
  }

  List<RemovedVolume> restore(String agent, Set<String> names) {
    return switch (target) {
      case Target.Cluster cluster -> in(cluster).restore(agent, names);
      case Target.Remote remote -> post(remote, "/restore", agent, names);
    };
  }

  List<RemovedVolume> purge(String agent, Set<String> names) {
    return switch (target) {
      case Target.Cluster cluster -> in(cluster).purge(agent, names);
      case Target.Remote remote -> post(remote, "/purge", agent, names);
    };
  }

  /** Waits until the operator has restored or deleted these. */
  void awaitUnlisted(List<RemovedVolume> volumes, String progress, Duration timeout) {
    var names = volumes.stream().map(RemovedVolume::name).collect(Collectors.toSet());
    new Polling(console)
        .follow(
            this::list,
            left ->
                left.stream().map(RemovedVolume::name).anyMatch(names::contains)
                    ? new Progress.Underway(progress)
                    : new Progress.Arrived(),
            timeout);
  }

  static String names(List<RemovedVolume> volumes) {
    return volumes.stream().map(RemovedVolume::name).collect(Collectors.joining(", "));
  }

  private RemovedData in(Target.Cluster cluster) {
    return new RemovedData(cluster.client(), FieldManager.CLI, Namespaces.ofProject(project));
  }

  private List<RemovedVolume> post(
      Target.Remote remote, String action, String agent, Set<String> names) {
    return volumes(
        remote.bridge().post(path(remote) + action, Map.of("agent", agent, "volumes", names)));
  }

  private String path(Target.Remote remote) {
    return BridgeClient.path(
        "projects", new RemoteProjects(remote.bridge(), console).id(project), "removed-data");
  }

  private static List<RemovedVolume> volumes(JsonNode reply) {
    return reply
        .path("items")
        .valueStream()
        .map(item -> Json.PLAIN.convertValue(item, RemovedVolume.class))
        .toList();
  }
}
