package network.mandala.agent.spec;

import network.mandala.crds.reference.SecretKey;
import network.mandala.identity.Sha256;

/** Where the value of a name in {@code spec.generatedSecrets} is kept. Pure. */
public record GeneratedSecret(String agent, String name) {
  /** The value of its Secret's label {@link LabelKeys#COMPONENT}. */
  public static final String COMPONENT = "generated-secret";

  public SecretKey key() {
    return new SecretKey(agent + "-generated-" + Sha256.hex(name).substring(0, 8), name);
  }
}
