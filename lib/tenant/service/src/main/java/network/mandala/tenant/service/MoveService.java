package network.mandala.tenant.service;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import network.mandala.agent.application.Applications;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.tenant.api.Moves;
import network.mandala.tenant.api.archive.MoveRecord;
import network.mandala.tenant.api.archive.MoveRecord.Phase;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.service.portable.MovedAgent;

/** Keeps the record of a move on the main agent, where one write decides which side may run. */
record MoveService(Scope scope) implements Moves {

  /** If it breaks off after the main agent, the next call brings the services along. */
  @Override
  public void advance(String name, MoveRecord expected, MoveRecord next) {
    if (isMoved(next) && !isMoved(expected)) {
      var writers = writers(name);
      if (!writers.isEmpty()) {
        throw conflict("%s may still write: repeat the move".formatted(writers.getFirst()));
      }
    }
    Scope.retry(
        "agent " + name,
        () -> {
          var main = scope.agent(name);
          var owner = Applications.mainOf(main);
          if (owner.isPresent()) {
            throw conflict(
                "agent %s is a service of %s: move that one".formatted(name, owner.get()));
          }
          if (!Objects.equals(MoveRecord.of(main).orElse(null), expected)) {
            throw conflict("another command has taken over the move of agent " + name);
          }
          var patch = new MovedAgent(main).patch(next);
          patch
              .withObject("/metadata/annotations")
              .put(ResourceAnnotations.MOVE, next == null ? null : next.annotation());
          return write(main, patch);
        });
    for (var service : services(name)) {
      var serviceName = service.getMetadata().getName();
      Scope.retry(
          "agent " + serviceName,
          () -> {
            var read = scope.agent(serviceName);
            // Read after the service, so that a slow call undoes nothing of a later one.
            var record = MoveRecord.of(scope.agent(name)).orElse(null);
            return write(read, new MovedAgent(read).patch(record));
          });
    }
  }

  @Override
  public List<String> writers(String name) {
    return Stream.concat(Stream.of(scope.agent(name)), services(name).stream())
        .flatMap(agent -> new MovedAgent(agent).writers(scope.pods(agent.getMetadata().getName())))
        .toList();
  }

  private List<Agent> services(String main) {
    return Applications.allServicesOf(main, scope.list(Agent.class)).stream()
        .filter(service -> !service.isMarkedForDeletion())
        .toList();
  }

  private Agent write(Agent read, ObjectNode patch) {
    patch.withObject("/metadata").put("resourceVersion", read.getMetadata().getResourceVersion());
    return scope
        .manager()
        .merge(
            scope.client().resource(read),
            Map.of("metadata", patch.get("metadata"), "spec", patch.withObject("/spec")));
  }

  private static boolean isMoved(MoveRecord record) {
    return record != null && record.phase() == Phase.MOVED;
  }

  private static TenantError conflict(String message) {
    return new TenantError(ErrorCode.CONFLICT, message);
  }
}
