package network.mandala.operator.agent.decide.release;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import network.mandala.crds.agent.AgentSpec;
import network.mandala.operator.agent.decide.observed.AgentNames;
import network.mandala.operator.reconcile.Hashes;

/**
 * The environment of a release: an immutable Secret whose name changes with its contents. So
 * rollouts and rollbacks only compare names, and the kubelet need not watch it.
 */
public final class EnvironmentSecret {

  private static final int NAME_DIGITS = 8;

  private EnvironmentSecret() {}

  /** Whether the tenant sets this variable. */
  public static boolean gives(AgentSpec spec, String name) {
    return spec.env().containsKey(name) || spec.secretEnv().containsKey(name);
  }

  /** Empty if there are no variables. */
  public static String nameFor(String agent, Map<String, String> env) {
    return env.isEmpty() ? "" : agent + "-env-" + Hashes.of(env).substring(0, NAME_DIGITS);
  }

  public static Secret desired(AgentNames agent, Map<String, String> env) {
    return immutable(agent.metadata(nameFor(agent.name(), env)), env);
  }

  static Secret immutable(ObjectMeta metadata, Map<String, String> values) {
    var data = new TreeMap<String, String>();
    values.forEach(
        (name, value) ->
            data.put(
                name, Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8))));
    return new SecretBuilder().withMetadata(metadata).withImmutable(true).withData(data).build();
  }
}
