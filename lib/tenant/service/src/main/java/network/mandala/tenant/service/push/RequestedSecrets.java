package network.mandala.tenant.service.push;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import network.mandala.crds.reference.SecretKey;
import network.mandala.manifest.Service;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.request.PushFlags;

/**
 * The variables of an agent whose values are in Secrets. Those of earlier pushes stay until they
 * are given again, given in the open, or unset.
 *
 * @param manifest null: there is none
 */
public record RequestedSecrets(String agent, Service manifest, PushFlags flags) {

  /**
   * All of them, by name.
   *
   * @param earlier without what a manifest is to say again
   * @param written where those of this push are
   */
  public Map<String, SecretKey> all(RememberedOptions earlier, Map<String, SecretKey> written) {
    var variables = new TreeMap<String, SecretKey>();
    if (manifest != null) {
      variables.putAll(manifest.secretEnv());
    }
    variables.keySet().removeAll(earlier.environment().keySet());
    variables.putAll(earlier.secretEnv());
    variables.keySet().removeAll(flags.environment().keySet());
    variables.keySet().removeAll(flags.unset());
    variables.putAll(written);
    return variables;
  }

  public Set<String> names(RememberedOptions earlier) {
    var names = new TreeSet<>(all(earlier, Map.of()).keySet());
    names.addAll(flags.secrets().keySet());
    return names;
  }

  /**
   * Refuses a push without a value that the manifest leaves to the person.
   *
   * @param variables that are given in the open
   */
  public void requireValues(RememberedOptions earlier, Set<String> variables) {
    var missing = new TreeSet<>(manifest == null ? Set.of() : manifest.secrets());
    missing.removeAll(names(earlier));
    missing.removeAll(variables);
    if (!missing.isEmpty()) {
      throw new TenantError(
          ErrorCode.INVALID,
          "agent %s needs secrets that it was never given: add --secret %s"
              .formatted(agent, String.join(" --secret ", missing)));
    }
  }
}
