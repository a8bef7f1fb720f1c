package network.mandala.operator.agent.decide.release;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import network.mandala.agent.spec.GeneratedSecret;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentSpec;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.crds.reference.SecretKey;
import network.mandala.operator.agent.decide.observed.Observed;
import network.mandala.operator.reconcile.Labels;
import network.mandala.plan.TemplateSecret;

/**
 * The Secrets behind {@code spec.generatedSecrets}. They outlive the agent, because its restored
 * data may be encrypted with them.
 */
public final class GeneratedSecrets {
  static final String COMPONENT = GeneratedSecret.COMPONENT;

  private GeneratedSecrets() {}

  /** All secret variables of an agent. */
  public static Map<String, SecretKey> withGiven(Agent agent) {
    var all = new TreeMap<>(agent.getSpec().secretEnv());
    names(agent.getSpec()).forEach(name -> all.put(name, key(agent.getMetadata().getName(), name)));
    return all;
  }

  /** An existing one is not changed. */
  public static List<Secret> desired(Observed observed, RandomGenerator random) {
    return names(observed.spec()).map(name -> secret(observed, name, value(name, random))).toList();
  }

  private static Secret secret(Observed observed, String name, String value) {
    return new SecretBuilder()
        .withNewMetadataLike(observed.names().metadata(key(observed.name(), name).name()))
        .addToLabels(LabelKeys.COMPONENT, COMPONENT)
        .addToAnnotations(
            Labels.label(observed.agent(), LabelKeys.PREVIEW).isEmpty()
                ? Map.of(ObjectAnnotations.RETAIN, "true")
                : Map.of())
        .addToAnnotations(ObjectAnnotations.CREATE_ONCE, "true")
        .endMetadata()
        .addToData(name, Base64.getEncoder().encodeToString(value.getBytes(UTF_8)))
        .build();
  }

  /** The name tells the form. */
  public static String value(String name, RandomGenerator random) {
    var ofTemplate = TemplateSecret.find(name);
    if (ofTemplate.isPresent()) {
      return ofTemplate.get().generate(random);
    }
    // Laravel takes exactly 32 characters.
    var bytes = new byte[name.equals("APP_KEY") || name.endsWith("__HEX32") ? 16 : 32];
    random.nextBytes(bytes);
    if (!name.endsWith("__BASE64")) {
      return HexFormat.of().formatHex(bytes);
    }
    // Without + and /, both alphabets of Base64 decode it, and it can stand in a URL.
    var text = Base64.getEncoder().encodeToString(bytes);
    return text.contains("+") || text.contains("/") ? value(name, random) : text;
  }

  private static Stream<String> names(AgentSpec spec) {
    return spec.generatedSecrets().stream()
        .distinct()
        .filter(name -> !EnvironmentSecret.gives(spec, name));
  }

  private static SecretKey key(String agent, String name) {
    return new GeneratedSecret(agent, name).key();
  }
}
