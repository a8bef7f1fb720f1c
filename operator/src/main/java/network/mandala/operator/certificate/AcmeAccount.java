package network.mandala.operator.certificate;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import network.mandala.operator.reconcile.Labels;
import org.shredzone.acme4j.AccountBuilder;
import org.shredzone.acme4j.Login;
import org.shredzone.acme4j.Session;
import org.shredzone.acme4j.exception.AcmeException;
import org.shredzone.acme4j.toolbox.JoseUtils;

/**
 * The ACME account. Its key is created on first use, in a Secret in the operator's namespace. Safe
 * across threads and replicas.
 */
final class AcmeAccount {

  static final String SECRET = "mandala-acme-account";
  private static final String KEY = "key.pem";
  private static final Duration CACHE_TTL = Duration.ofSeconds(30);

  /** Keeps anonymous challenge requests from flooding the API server. */
  private static final Duration NEGATIVE_CACHE_TTL = Duration.ofSeconds(1);

  private final KubernetesClient client;
  private final String namespace;
  private final String email;
  private final Clock clock;
  private volatile Known known = new Known(Optional.empty(), Instant.EPOCH);

  private record Known(Optional<String> thumbprint, Instant at) {}

  /**
   * @param email may be empty
   */
  AcmeAccount(KubernetesClient client, String namespace, String email, Clock clock) {
    this.client = client;
    this.namespace = namespace;
    this.email = email;
    this.clock = clock;
  }

  /** Registers the account if needed, and logs in. */
  Login login(Session session) throws AcmeException {
    var builder = new AccountBuilder().agreeToTermsOfService().useKeyPair(key());
    if (!email.isEmpty()) {
      builder.addEmail(email);
    }
    return builder.createLogin(session);
  }

  /** The suffix of every key authorization (RFC 8555, 8.1); empty while there is no key. */
  Optional<String> thumbprint() {
    var now = clock.instant();
    var last = known;
    var remembered = last.thumbprint.isPresent() ? CACHE_TTL : NEGATIVE_CACHE_TTL;
    if (now.isBefore(last.at.plus(remembered))) {
      return last.thumbprint;
    }
    var fresh =
        Optional.ofNullable(secret())
            .map(secret -> parse(secret).getPublic())
            .map(JoseUtils::thumbprint)
            .map(bytes -> Base64.getUrlEncoder().withoutPadding().encodeToString(bytes));
    known = new Known(fresh, now);
    return fresh;
  }

  /** Returns the key, and creates it if there is none. */
  KeyPair key() {
    var existing = secret();
    if (existing != null) {
      return parse(existing);
    }
    var made =
        new SecretBuilder()
            .withNewMetadata()
            .withName(SECRET)
            .withNamespace(namespace)
            .withLabels(Map.of(Labels.MANAGED_BY, Labels.MANDALA))
            .endMetadata()
            .withImmutable(true)
            .addToStringData(KEY, Pem.key(Pem.newKey()))
            .build();
    try {
      client.resource(made).create();
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
        throw e;
      }
    }
    known = new Known(Optional.empty(), Instant.EPOCH);
    return parse(secret());
  }

  private Secret secret() {
    return client.secrets().inNamespace(namespace).withName(SECRET).get();
  }

  private static KeyPair parse(Secret secret) {
    var pem = Base64.getDecoder().decode(secret.getData().get(KEY));
    return Pem.parseKey(new String(pem, StandardCharsets.US_ASCII));
  }
}
