package network.mandala.operator.build;

import io.fabric8.kubernetes.api.model.Secret;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import network.mandala.crds.agent.Runtime;
import network.mandala.operator.registry.Access;
import network.mandala.operator.registry.RegistryGrants;

/** Issues the credentials of builds. */
public final class BuildGrants {

  private static final Duration LIFETIME = Duration.ofHours(1);

  private final RegistryGrants grants;
  private final String registryHost;
  private final BuildLimits limits;

  public BuildGrants(RegistryGrants grants, String registryHost, BuildLimits limits) {
    this.grants = grants;
    this.registryHost = registryHost;
    this.limits = limits;
  }

  /**
   * @param projectUid makes the grant invalid for a later project of the same name
   */
  public Secret secret(BuildInput input, String projectUid, Instant now) {
    var access = BuildGrantSecret.access(input, limits);
    var grant = grants.mint(input.project(), projectUid, access, LIFETIME);
    var expires = now.plus(LIFETIME);
    if (input.runtime() != Runtime.DOCKER) {
      return BuildGrantSecret.desired(input, registryHost, grant, expires);
    }
    var pullGrant =
        grants.mint(input.project(), projectUid, BuildGrantSecret.accessOfDockerfile(), LIFETIME);
    return BuildGrantSecret.desired(input, registryHost, grant, pullGrant, limits, expires);
  }

  /** For a model download: valid for its repository, and for longer than its timeout. */
  public Secret secret(ModelFetch model, String projectUid, Instant now) {
    var lifetime = LIFETIME.plus(limits.forModels(model.maxBytes()).timeout());
    var access = List.of(Access.pullAndPush(BuildGrantSecret.repository(model.target())));
    var grant = grants.mint(model.project(), projectUid, access, lifetime);
    return BuildGrantSecret.desired(
        model.metadata(), model.project(), registryHost, grant, now.plus(lifetime));
  }
}
