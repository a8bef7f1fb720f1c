package network.mandala.manifest;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import network.mandala.crds.agent.SecretLabels;
import network.mandala.crds.reference.SecretKey;

/**
 * A variable of an Agent whose value nobody may read: it has an immutable Secret of its own, which
 * {@code spec.secretEnv} names. Equal values have equal names, so that writing one twice is writing
 * it once, and another value is another release.
 *
 * @param value never in a message
 */
public record SecretVariable(String agent, String name, String value) {
  private static final String HMAC = "HmacSHA256";
  private static final String INFIX = "-secret-";
  private static final int NAME_BYTES = 8;

  /**
   * Of the name, an equals sign, the value and a zero: Linux starts no program with a longer one.
   */
  private static final int MOST_BYTES = 128 << 10;

  public SecretVariable {
    check(name, value);
  }

  /**
   * @throws IllegalArgumentException if no program can have such a variable
   */
  public static void check(String name, String value) {
    if (!name.matches(EnvironmentReader.NAME) || name.length() > EnvironmentReader.LONGEST_NAME) {
      throw new IllegalArgumentException(
          "the name of a variable has at most %d letters, digits and _ and does not begin with a digit"
              .formatted(EnvironmentReader.LONGEST_NAME));
    }
    long bytes = name.length() + 2L + value.getBytes(StandardCharsets.UTF_8).length;
    if (bytes > MOST_BYTES) {
      throw new IllegalArgumentException(
          "the value of %s has %d KiB, and a variable can have at most %d: split it, or put it into a file of the source if it is not confidential"
              .formatted(name, bytes >> 10, MOST_BYTES >> 10));
    }
    if (value.indexOf('\0') >= 0) {
      throw new IllegalArgumentException(
          "the value of %s has a NUL character, which no variable can hold".formatted(name));
    }
  }

  /** Whether a Secret is one that this class makes for the agent. */
  public static boolean isOf(String agent, String secret) {
    return secret.startsWith(agent + INFIX)
        && secret
            .substring((agent + INFIX).length())
            .matches("[0-9a-f]{%d}".formatted(NAME_BYTES * 2));
  }

  /**
   * What {@code spec.secretEnv} says of it.
   *
   * @param key that only those know who may write for the project: the name tells others nothing of
   *     the value, not even whether a guess is right
   */
  public SecretKey reference(String key) {
    return new SecretKey(agent + INFIX + digits(key), name);
  }

  /**
   * The Secret.
   *
   * @param key as above
   */
  public Secret secret(String project, String namespace, String key) {
    return new SecretBuilder()
        .withNewMetadata()
        .withName(reference(key).name())
        .withNamespace(namespace)
        .withLabels(SecretLabels.of(project, agent))
        .endMetadata()
        .withImmutable(true)
        .addToData(name, Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8)))
        .build();
  }

  private String digits(String key) {
    try {
      var mac = Mac.getInstance(HMAC);
      mac.init(new SecretKeySpec(key.getBytes(StandardCharsets.UTF_8), HMAC));
      var code = mac.doFinal((name + "=" + value).getBytes(StandardCharsets.UTF_8));
      return HexFormat.of().formatHex(code, 0, NAME_BYTES);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java has " + HMAC, e);
    }
  }

  @Override
  public String toString() {
    return agent + "/" + name;
  }
}
