package network.mandala.tenant.service;

import java.util.Map;
import java.util.Objects;
import network.mandala.agent.application.ImportRecord;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.http.Json;
import network.mandala.identity.HexId;
import network.mandala.tenant.api.Replacements;
import network.mandala.tenant.api.archive.ArchivedAgent;
import network.mandala.tenant.api.archive.ImportState;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.service.data.MoveGuard;
import network.mandala.tenant.service.portable.ImportedAgent;
import network.mandala.tenant.service.portable.Standby;

/** Makes an existing Agent one whose import has begun, so that the import goes on from there. */
record ReplacementService(Scope scope) implements Replacements {
  @Override
  public ImportState check(String name, String archive, ArchivedAgent content) {
    var existing = scope.resource(Agent.class, name).get();
    MoveGuard.requireNotMoved(existing);
    if (!isOfAnother(existing, archive)) {
      return new ArchiveService(scope).check(name, archive, content);
    }
    TenantError.require(
        HexId.isValid(archive), "an archive's ID has 32 lowercase hexadecimal digits");
    scope.installation().requireFunds(scope.project());
    scope.requireReady();
    if (existing.getSpec().source().git() != null) {
      throw new TenantError(
          ErrorCode.CONFLICT,
          "agent %s follows a repository, which would undo the import: push it from a folder first, or import with another --name"
              .formatted(name));
    }
    new ArchiveService(scope)
        .requireValid(name, new ImportedAgent(Standby.successor(existing, content)));
    return ImportState.ABSENT;
  }

  @Override
  public void replace(String name, String archive, ArchivedAgent content) {
    var existing = scope.adopt(name);
    if (isOfAnother(existing, archive)) {
      check(name, archive, content);
      stop(existing, archive);
    }
    new ArchiveService(scope)
        .create(name, archive, existing == null ? content : Standby.successor(existing, content));
  }

  private static boolean isOfAnother(Agent agent, String archive) {
    return agent != null
        && !agent.isMarkedForDeletion()
        && ImportRecord.of(agent).filter(it -> it.archive().equals(archive)).isEmpty();
  }

  /** The same write ends its suspension, because its databases must run to be loaded. */
  private void stop(Agent agent, String archive) {
    var spec = Json.object().put("suspend", false).putNull("release");
    if (Objects.equals(agent.getSpec().scaling().replicas(), 0)) {
      spec.putObject("scaling").putNull("replicas");
    }
    var marks =
        Map.of(
            ResourceAnnotations.IMPORTING,
            "true",
            ResourceAnnotations.IMPORTED,
            new ImportRecord(archive, "none").annotation());
    scope
        .manager()
        .merge(
            scope.client().resource(agent),
            Map.of("metadata", Map.of("annotations", marks), "spec", spec));
  }
}
