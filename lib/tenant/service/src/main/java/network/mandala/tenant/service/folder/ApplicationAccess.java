package network.mandala.tenant.service.folder;

import java.util.Objects;
import java.util.Optional;
import network.mandala.crds.agent.Access;
import network.mandala.crds.agent.AgentSpec;
import network.mandala.manifest.Service;
import network.mandala.tenant.api.ProjectApi;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.request.AccessChoice;
import network.mandala.tenant.api.request.PushFlags;
import network.mandala.tenant.service.data.AccessFields;

/** What the options of a push say about who may call each of its agents. */
record ApplicationAccess(ProjectApi project, PushFlags flags) {
  /**
   * The main agent's flags. The older options --public and --no-public set only visibility, which
   * access would override.
   *
   * @param manifest null without one
   */
  PushFlags ofMain(String name, Service manifest) {
    var published = flags.application().published();
    var said = said();
    if (published == null || said.access() != null) {
      return flags;
    }
    var access =
        Optional.ofNullable(manifest)
            .map(service -> AccessFields.read(service.fields()).access())
            .or(() -> find(name).map(AgentSpec::access));
    if (access.isEmpty() || (published && access.get() != Access.PRIVATE)) {
      return flags;
    }
    return flags.withAccess(said.over(AccessChoice.of(published ? Access.PUBLIC : Access.PRIVATE)));
  }

  /**
   * Another service with a URL gets the access that the push names, and a new one that of the main
   * agent. Open paths and the price are the main agent's alone.
   */
  AccessChoice ofServiceWithUrl(String name, String main) {
    if (said().access() != null) {
      return AccessChoice.of(said().access());
    }
    return AccessChoice.of(
        find(main)
            .map(AgentSpec::effectiveAccess)
            .filter(access -> access != Access.PUBLIC && find(name).isEmpty())
            .orElse(null));
  }

  /** A service whose files no longer publish it does not stay public by an earlier option. */
  AccessChoice ofServiceWithoutUrl(String name) {
    return find(name).filter(spec -> spec.access() == Access.PUBLIC).isPresent()
        ? AccessChoice.of(Access.PRIVATE)
        : AccessChoice.NONE;
  }

  boolean isPrivate(String name) {
    return find(name).filter(spec -> spec.effectiveAccess() == Access.PRIVATE).isPresent();
  }

  private AccessChoice said() {
    return Objects.requireNonNullElse(flags.access(), AccessChoice.NONE);
  }

  private Optional<AgentSpec> find(String name) {
    return TenantError.ifFound(() -> project.agents().get(name).getSpec());
  }
}
