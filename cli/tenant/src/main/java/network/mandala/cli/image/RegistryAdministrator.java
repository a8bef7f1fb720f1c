package network.mandala.cli.image;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mandala.cluster.RegistryLogin;
import network.mandala.http.Json;
import network.mandala.terminal.Failure;

/**
 * Signs a grant for the repositories {@code mandala/*}, where the base images and our own are kept.
 * Only who may read the signing key's Secret can do that: the provider.
 */
public final class RegistryAdministrator {
  /** The usual one; a provider may name another. */
  private static final String SECRET = "mandala-registry-token";

  /** The volume of the operator that holds it. */
  private static final String VOLUME = "token-key";

  private static final String USER = "mandala";

  /** A chunked upload renews its token with the grant, and a large model takes hours. */
  private static final Duration LIFETIME = Duration.ofDays(1);

  private static final Pattern PEM =
      Pattern.compile(
          "-----BEGIN (RSA )?PRIVATE KEY-----([A-Za-z0-9+/=\\s]+)-----END (RSA )?PRIVATE KEY-----");

  /** In PKCS#8, the version and "this is an RSA key": what stands before a key of PKCS#1. */
  private static final byte[] PKCS8_PREFIX =
      HexFormat.of().parseHex("020100300d06092a864886f70d0101010500");

  private static final byte SEQUENCE = 0x30;
  private static final byte OCTET_STRING = 0x04;

  private static final Access SHARED = pullAndPush(InstallationRegistry.REPOSITORIES + "*");
  private static final Access CATALOG = new Access("catalog", List.of("*"));

  private record Access(String name, List<String> actions) {}

  private RegistryAdministrator() {}

  /**
   * Signs one that is good for a day.
   *
   * @param namespace where Mandala is installed
   */
  public static RegistryLogin login(KubernetesClient client, String namespace, Instant now) {
    return new RegistryLogin(USER, grant(loadKey(client, namespace), now));
  }

  /** The same, and also for a project's repositories and the registry's catalog. */
  static RegistryLogin loginTo(
      KubernetesClient client, String namespace, String project, Instant now) {
    var access = List.of(SHARED, pullAndPush(project + "/*"), CATALOG);
    return new RegistryLogin(USER, grant(loadKey(client, namespace), access, now));
  }

  private static PrivateKey loadKey(KubernetesClient client, String namespace) {
    var name = secretName(client, namespace);
    var secret = client.secrets().inNamespace(namespace).withName(name).get();
    if (secret == null || !secret.getData().containsKey("tls.key")) {
      throw new Failure(
          "Secret %s, the key of the registry, is missing in %s: install Mandala again"
              .formatted(name, namespace));
    }
    var pem =
        new String(
            Base64.getDecoder().decode(secret.getData().get("tls.key")), StandardCharsets.US_ASCII);
    return key(pem);
  }

  private static String secretName(KubernetesClient client, String namespace) {
    var operator =
        client.apps().deployments().inNamespace(namespace).withName("mandala-operator").get();
    return Stream.ofNullable(operator)
        .flatMap(found -> found.getSpec().getTemplate().getSpec().getVolumes().stream())
        .filter(volume -> volume.getName().equals(VOLUME))
        .map(volume -> volume.getSecret().getSecretName())
        .findFirst()
        .orElse(SECRET);
  }

  private static Access pullAndPush(String repositories) {
    return new Access(repositories, List.of("pull", "push"));
  }

  static String grant(PrivateKey key, Instant now) {
    return grant(key, List.of(SHARED), now);
  }

  private static String grant(PrivateKey key, List<Access> access, Instant now) {
    var header = Map.of("alg", "RS256", "typ", "mandala-grant+jwt");
    var claims =
        Map.of(
            "iss",
            "mandala",
            "aud",
            "mandala-grant",
            "sub",
            USER,
            "iat",
            now.getEpochSecond(),
            "exp",
            now.plus(LIFETIME).getEpochSecond(),
            "access",
            access);
    var signed = encode(header) + "." + encode(claims);
    try {
      var signature = Signature.getInstance("SHA256withRSA");
      signature.initSign(key);
      signature.update(signed.getBytes(StandardCharsets.US_ASCII));
      return signed + "." + encode(signature.sign());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JVM signs with RSA", e);
    }
  }

  static PrivateKey key(String pem) {
    var matcher = PEM.matcher(pem);
    if (!matcher.find()) {
      throw new Failure("Secret " + SECRET + " holds no private key in PEM form under tls.key");
    }
    byte[] der = Base64.getMimeDecoder().decode(matcher.group(2).strip());
    byte[] pkcs8 = matcher.group(1) == null ? der : pkcs8(der);
    try {
      return KeyFactory.getInstance("RSA").generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
    } catch (GeneralSecurityException e) {
      throw new Failure("Secret " + SECRET + " holds no RSA key: " + e.getMessage(), e);
    }
  }

  /** Helm makes keys in the older form PKCS#1, which Java does not read: PKCS#8 is an envelope. */
  private static byte[] pkcs8(byte[] pkcs1) {
    var key = tagged(OCTET_STRING, pkcs1);
    var content = Arrays.copyOf(PKCS8_PREFIX, PKCS8_PREFIX.length + key.length);
    System.arraycopy(key, 0, content, PKCS8_PREFIX.length, key.length);
    return tagged(SEQUENCE, content);
  }

  /** DER: the tag, the length in two bytes (RSA keys need no more and no fewer), the content. */
  private static byte[] tagged(byte tag, byte[] content) {
    return ByteBuffer.allocate(content.length + 4)
        .put(tag)
        .put((byte) 0x82)
        .putShort((short) content.length)
        .put(content)
        .array();
  }

  private static String encode(Map<String, ?> json) {
    return encode(Json.bytes(json));
  }

  private static String encode(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }
}
