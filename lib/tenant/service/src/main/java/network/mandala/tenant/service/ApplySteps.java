package network.mandala.tenant.service;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mandala.crds.agent.AgentStatus;
import network.mandala.plan.BuildPlan;
import network.mandala.registry.artifact.Limits;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.request.ProgramChoice;
import network.mandala.tenant.api.request.Push;
import network.mandala.tenant.api.view.AgentChange;
import network.mandala.tenant.service.folder.PushSteps;
import network.mandala.tenant.service.folder.SourceFolder;

/** Stores a source and applies its agents, without waiting for them. */
record ApplySteps(Scope scope, Path archive, Limits limits, List<AgentChange> changes)
    implements PushSteps {
  @Override
  public ProgramChoice prepare(String agent) {
    return new PushService(scope).prepare(agent);
  }

  @Override
  public void found(String label, String line) {
    // The plan has said it.
  }

  @Override
  public void note(String label, String line) {
    // The plan has said it.
  }

  @Override
  public String store(SourceFolder source, String agent) {
    try {
      var blob = source.pack(agent, Files.newOutputStream(archive), limits).blob();
      var registry = new ArtifactRegistry(scope);
      return TenantError.ifFound(() -> registry.register(blob, Map.of()))
          .orElseGet(
              () -> {
                registry.upload(blob, this::open);
                return registry.register(blob, Map.of());
              });
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private InputStream open() {
    try {
      return Files.newInputStream(archive);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public boolean provideFor(
      BuildPlan plan, SourceFolder source, String directory, String dockerfile) {
    return directory.isEmpty() && plan.steps().isEmpty();
  }

  @Override
  public AgentChange apply(String agent, Push push) {
    var change = new PushService(scope).applyOnce(agent, push);
    changes.add(change);
    return change;
  }

  @Override
  public String url(String agent) {
    return Scope.poll(
            () -> Optional.ofNullable(scope.agent(agent).getStatus()).map(AgentStatus::url))
        .orElseThrow(
            () ->
                new TenantError(
                    ErrorCode.UNAVAILABLE,
                    "agent %s has no URL yet for the agents that link to it: deploy again"
                        .formatted(agent)));
  }
}
