package network.mandala.tenant.mcp;

import java.util.Collection;
import java.util.List;
import java.util.Objects;
import network.mandala.agent.application.Applications;
import network.mandala.crds.agent.Access;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.EgressSecret;
import network.mandala.crds.reference.SecretKey;
import network.mandala.manifest.SecretVariable;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.request.AccessChoice;
import network.mandala.tenant.api.request.DeployOptions;
import network.mandala.tenant.api.request.DeploySource;
import network.mandala.tenant.api.request.EgressChoice;
import network.mandala.tenant.api.request.GitChoice;
import network.mandala.tenant.api.request.PushFlags;
import network.mandala.tenant.api.view.DeployPlan;
import network.mandala.tenant.service.data.AccessFields;
import network.mandala.tenant.service.folder.PushPlan;
import network.mandala.tenant.service.folder.PushRequest;

/**
 * An assistant chooses who may call a new agent. Of an agent that is closed or has a price, it can
 * only close more: the text that it reads may come from anybody.
 */
public final class AccessGuard {
  private AccessGuard() {}

  /** Refuses a push whose options or manifest would open one of its agents. */
  public static void check(List<Agent> agents, PushRequest request) {
    var flags = request.flags();
    for (var agent : agents) {
      var existing = agent.getMetadata().getName();
      for (var item : request.plan().agents()) {
        if (flags.egress() != null && (existing + "-").startsWith(item.name() + "-")) {
          check(agent, flags.egress());
        }
        if (item.service() != null && !existing.equals(item.name())) {
          requireNotHidden(agent, item.service().secretEnv().values());
        }
        if (existing.equals(item.name())) {
          check(agent, said(flags, agent).over(manifest(item)));
        } else if (existing.startsWith(item.name() + "-") && flags.access() != null) {
          // It may be another service of the same folder.
          check(agent, AccessChoice.of(flags.access().access()));
        }
      }
    }
  }

  /** The same for a deployment that the provider has planned. */
  static void check(
      List<Agent> agents, DeployPlan plan, DeploySource source, DeployOptions options) {
    if (source.git() != null && source.git().previews() != null) {
      throw new TenantError(
          ErrorCode.FORBIDDEN,
          "an assistant cannot change previews, which run the code of pull requests: leave them out, or ask your user to push with --previews");
    }
    for (var agent : agents) {
      for (var planned : plan.agents()) {
        if (planned.name().equals(agent.getMetadata().getName())) {
          check(agent, planned.access());
          if (source.git() != null && !follows(agent, source.git(), options)) {
            requireNothingToOpen(agent);
            Applications.servicesOf(planned.name(), agents)
                .forEach(AccessGuard::requireNothingToOpen);
          }
        }
      }
    }
  }

  /** With a kubeconfig, a manifest can name the Secret of another agent. */
  static void requireNotHidden(Agent owner, Collection<SecretKey> taken) {
    var spec = owner.getSpec();
    for (var hidden : spec.egress() == null ? List.<EgressSecret>of() : spec.egress().secrets()) {
      if (taken.stream()
          .anyMatch(
              source ->
                  spec.secretEnv().containsValue(source)
                      || SecretVariable.isOf(owner.getMetadata().getName(), source.name()))) {
        throw new TenantError(
            ErrorCode.FORBIDDEN,
            "an assistant cannot pass on the Secrets of an agent with the hidden secret %s: ask your user to push it"
                .formatted(hidden.name()));
      }
    }
  }

  /** It may set the first limits, and repeat them. */
  static void check(Agent agent, EgressChoice said) {
    var before = agent.getSpec().egress();
    if (before != null && !EgressChoice.NONE.over(before).equals(said.over(before))) {
      throw new TenantError(
          ErrorCode.FORBIDDEN,
          "an assistant cannot change the hosts or hidden secrets of agent %1$s: ask your user to run 'mandala agent set %1$s' with --allow-host or --secret-host"
              .formatted(agent.getMetadata().getName()));
    }
  }

  private static boolean follows(Agent agent, GitChoice git, DeployOptions options) {
    var before = agent.getSpec().source().git();
    return before != null
        && before.url().equals(git.url())
        && (git.revision() == null || git.revision().equals(before.revision()))
        && (options == null
            || options.directory() == null
            || options.directory().equals(before.directory()));
  }

  /**
   * A repository's manifest is read only later. The address of an agent that holds nothing may be
   * corrected.
   */
  private static void requireNothingToOpen(Agent agent) {
    var spec = agent.getSpec();
    boolean holdsNothing =
        spec.env().isEmpty()
            && spec.envFrom().isEmpty()
            && spec.secretEnv().isEmpty()
            && (agent.getStatus() == null || agent.getStatus().releases().isEmpty());
    if (AccessChoice.of(spec).restricts() && !holdsNothing) {
      throw new TenantError(
          ErrorCode.FORBIDDEN,
          "the files of another repository, revision or directory could open agent %s or change its price: deploy under a new name, or ask your user to run 'mandala agent push'"
              .formatted(agent.getMetadata().getName()));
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
