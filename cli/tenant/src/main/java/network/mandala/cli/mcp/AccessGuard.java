package network.mandala.cli.mcp;

import java.nio.file.Path;
import java.util.Objects;
import network.mandala.crds.agent.Access;
import network.mandala.crds.agent.Agent;
import network.mandala.tenant.api.ProjectApi;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.request.AccessChoice;
import network.mandala.tenant.api.request.PushFlags;
import network.mandala.tenant.service.data.AccessFields;
import network.mandala.tenant.service.folder.PushPlan;
import network.mandala.tenant.service.folder.PushRequest;
import network.mandala.tenant.service.folder.PushSource;
import network.mandala.tenant.service.folder.SourceFolder;

/**
 * An assistant chooses who may call a new agent. Of an agent that is closed or has a price, it can
 * only close more: the text that it reads may come from anybody.
 */
final class AccessGuard {
  private AccessGuard() {}

  /** Refuses a push whose options or manifest would open one of its agents. */
  static void check(ProjectApi project, String name, Path folder, PushFlags flags) {
    try (var source = PushSource.of(SourceFolder.of(folder), flags.program())) {
      var request = PushRequest.of(source.folder(), project.name(), name, flags, null, false);
      for (var agent : project.agents().list()) {
        var existing = agent.getMetadata().getName();
        for (var item : request.plan().agents()) {
          if (existing.equals(item.name())) {
            check(agent, said(flags, agent).over(manifest(item)));
          } else if (existing.startsWith(item.name() + "-") && flags.access() != null) {
            // It may be another service of the same folder.
            check(agent, AccessChoice.of(flags.access().access()));
          }
        }
      }
    }
  }

  private static AccessChoice manifest(PushPlan.Item item) {
    return item.service() == null ? AccessChoice.NONE : AccessFields.read(item.service().fields());
  }

  private static AccessChoice said(PushFlags flags, Agent agent) {
    var said = Objects.requireNonNullElse(flags.access(), AccessChoice.NONE);
    return Objects.equals(flags.application().published(), true)
            && agent.getSpec().effectiveAccess() == Access.PRIVATE
        ? said.over(AccessChoice.of(Access.PUBLIC))
        : said;
  }

  private static void check(Agent agent, AccessChoice said) {
    var before = AccessChoice.of(agent.getSpec());
    if (said.over(before).opens(before)) {
      throw new TenantError(
          ErrorCode.FORBIDDEN,
          "an assistant cannot open agent %1$s or change its price: ask your user to run 'mandala agent access %1$s'"
              .formatted(agent.getMetadata().getName()));
    }
  }
}
