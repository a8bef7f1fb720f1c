package network.mandala.operator.certificate;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.operator.reconcile.Hashes;
import network.mandala.operator.reconcile.Labels;

/**
 * The state of an order, stored in a Secret. The key is saved before the certificate is requested,
 * so a crash loses nothing.
 *
 * @param key the certificate's private key, as PEM
 * @param location the order's URL; empty until it is created
 * @param failures consecutive failures
 * @param outage whether the last failure was an outage of the authority
 * @param message of the last failure, or empty
 * @param backoffFixed whether sharing has shortened its backoff, or the authority has limited it
 */
record OrderRecord(
    String host,
    String key,
    String location,
    int failures,
    boolean outage,
    String message,
    Instant retryAt,
    boolean backoffFixed) {

  static final String COMPONENT = "acme-order";
  static final Map<String, String> LABELS =
      Collections.unmodifiableMap(
          new TreeMap<>(Map.of(Labels.MANAGED_BY, Labels.MANDALA, LabelKeys.COMPONENT, COMPONENT)));

  private static final String KEY = "key.pem";

  static OrderRecord begin(String host, String key) {
    return new OrderRecord(host, key, "", 0, false, "", Instant.EPOCH, false);
  }

  OrderRecord at(String newLocation) {
    return new OrderRecord(
        host, key, newLocation, failures, outage, message, retryAt, backoffFixed);
  }

  /**
   * @param keepOrder whether the retry resumes this order
   */
  OrderRecord failed(CertificateFailure failure, boolean keepOrder) {
    // A rate limit is the only refusal that keeps the order.
    boolean isRateLimit = keepOrder && !failure.authorityAway();
    return new OrderRecord(
        host,
        key,
        keepOrder ? location : "",
        failures + 1,
        failure.authorityAway(),
        failure.message(),
        failure.retryAt(),
        backoffFixed || isRateLimit);
  }

  /** Shortens the backoff of a refusal to that of a first one, but only once. */
  OrderRecord withFirstBackoff(Instant now) {
    var soon = RetrySchedule.afterRefusal(0, now);
    return retryAt.isAfter(soon) && !outage && !backoffFixed
        ? new OrderRecord(host, key, location, failures, outage, message, soon, true)
        : this;
  }

  CertificateFailure failure() {
    return new CertificateFailure(outage, message, retryAt);
  }

  static String name(String host) {
    return "mandala-acme-" + Hashes.hex(host, 16);
  }

  Secret toSecret(String namespace) {
    var annotations = new TreeMap<String, String>();
    annotations.put(ObjectAnnotations.ACME_HOST, host);
    annotations.put(ObjectAnnotations.ACME_ORDER, location);
    annotations.put(ObjectAnnotations.ACME_FAILURES, String.valueOf(failures));
    annotations.put(ObjectAnnotations.ACME_AWAY, String.valueOf(outage));
    annotations.put(ObjectAnnotations.ACME_MESSAGE, message);
    annotations.put(ObjectAnnotations.ACME_RETRY_AT, retryAt.toString());
    annotations.put(ObjectAnnotations.ACME_BACKOFF_FIXED, String.valueOf(backoffFixed));
    return new SecretBuilder()
        .withNewMetadata()
        .withName(name(host))
        .withNamespace(namespace)
        .withLabels(LABELS)
        .withAnnotations(annotations)
        .endMetadata()
        .addToStringData(KEY, key)
        .build();
  }

  static OrderRecord parse(Secret secret) {
    var annotations = secret.getMetadata().getAnnotations();
    return new OrderRecord(
        annotations.get(ObjectAnnotations.ACME_HOST),
        new String(
            Base64.getDecoder().decode(secret.getData().get(KEY)), StandardCharsets.US_ASCII),
        annotations.get(ObjectAnnotations.ACME_ORDER),
        Integer.parseInt(annotations.get(ObjectAnnotations.ACME_FAILURES)),
        Boolean.parseBoolean(annotations.get(ObjectAnnotations.ACME_AWAY)),
        annotations.get(ObjectAnnotations.ACME_MESSAGE),
        Instant.parse(annotations.get(ObjectAnnotations.ACME_RETRY_AT)),
        Boolean.parseBoolean(annotations.get(ObjectAnnotations.ACME_BACKOFF_FIXED)));
  }
}
