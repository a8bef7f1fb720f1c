package network.mandala.operator.database;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.operator.reconcile.Labels;

/**
 * The Secret of a database, with a generated password. It is never updated; rotation recreates it.
 */
public final class DatabaseCredentials {

  /** This prefix and the fixed length allow redacting a password without knowing it. */
  private static final String MARK = "mdb";

  private static final int LENGTH = 40;
  private static final String LETTERS =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";
  private static final Pattern PASSWORD = Pattern.compile(MARK + "[A-Za-z0-9]{" + LENGTH + "}");

  private DatabaseCredentials() {}

  /**
   * @param random must be cryptographically secure
   */
  static Secret desired(DatabaseInput input, RandomGenerator random) {
    var engine = input.engine();
    var data = values(engine, input.name(), password(random));
    data.replaceAll(
        (key, value) -> Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8)));
    var secret =
        new SecretBuilder()
            .withNewMetadataLike(input.metadata(input.name(), Labels.COMPONENT_DATABASE))
            .addToAnnotations(ObjectAnnotations.CREATE_ONCE, "true")
            .endMetadata()
            .withData(data)
            .build();
    if (!input.rotation().isEmpty()) {
      secret.getMetadata().getAnnotations().put(ObjectAnnotations.ROTATION, input.rotation());
    }
    return secret;
  }

  /** The contents of the Secret. */
  public static Map<String, String> values(DatabaseEngine engine, String host, String password) {
    var data =
        new TreeMap<>(
            Map.of(
                "url",
                engine.url(host, password),
                "host",
                host,
                "port",
                String.valueOf(engine.port()),
                "username",
                engine.username(),
                "password",
                password,
                "database",
                engine.database()));
    if (engine == DatabaseEngine.POSTGRES) {
      // Go's lib/pq insists on TLS unless it is told otherwise.
      data.put("sslmode", "disable");
    }
    return data;
  }

  /** Empty if the password was never rotated. */
  public static String rotationOf(Secret secret) {
    var annotations = secret.getMetadata().getAnnotations();
    return annotations == null ? "" : annotations.getOrDefault(ObjectAnnotations.ROTATION, "");
  }

  /** Masks all generated passwords. */
  public static String redact(String text) {
    return PASSWORD.matcher(text).replaceAll("***");
  }

  private static String password(RandomGenerator random) {
    var password = new StringBuilder(MARK);
    for (int i = 0; i < LENGTH; i++) {
      password.append(LETTERS.charAt(random.nextInt(LETTERS.length())));
    }
    return password.toString();
  }
}
