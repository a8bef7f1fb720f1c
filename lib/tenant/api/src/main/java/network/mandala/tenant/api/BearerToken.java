package network.mandala.tenant.api;

import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A bearer credential, written {@code KIND_PROJECT_SECRET}. Only its hash is stored.
 *
 * @param kind {@link #ISSUED} or {@link #KUBERNETES}
 */
public record BearerToken(String kind, String project, String secret) {
  /** From {@code token.create}. */
  public static final String ISSUED = "mt";

  /** Made by a tenant with a kubeconfig for one call. */
  public static final String KUBERNETES = "mc";

  private static final Pattern FORM =
      Pattern.compile("(m[tc])_([a-z0-9][a-z0-9-]{0,62})_([0-9a-f]{64})");

  public static BearerToken generate(String kind, String project) {
    return generate(kind, project, new SecureRandom());
  }

  public static BearerToken generate(String kind, String project, SecureRandom random) {
    var secret = new byte[32];
    random.nextBytes(secret);
    return new BearerToken(kind, project, HexFormat.of().formatHex(secret));
  }

  public static Optional<BearerToken> parse(String text) {
    var parts = FORM.matcher(text.strip());
    return parts.matches()
        ? Optional.of(new BearerToken(parts.group(1), parts.group(2), parts.group(3)))
        : Optional.empty();
  }

  public String reveal() {
    return String.join("_", kind, project, secret);
  }

  @Override
  public String toString() {
    return "a token of project " + project;
  }
}
