package network.mandala.admin.server;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.mandala.http.Json;

/** When the certificates in Traefik's {@code acme.json} expire, by host. */
record CertificateStore(Map<String, Instant> expiries) {

  /** Empty while the file is missing or half written. */
  static CertificateStore load(Path file) {
    var expiries = new HashMap<String, Instant>();
    try {
      for (var entry : Json.PLAIN.readTree(file.toFile()).at("/acme/Certificates")) {
        expiries.put(entry.at("/domain/main").asText(), expiry(entry));
      }
      return new CertificateStore(expiries);
    } catch (IOException | CertificateException e) {
      return new CertificateStore(Map.of());
    }
  }

  /** The hosts without a valid certificate. */
  List<String> lacking(List<String> hosts, Instant now) {
    return hosts.stream().filter(host -> !expiries.getOrDefault(host, now).isAfter(now)).toList();
  }

  private static Instant expiry(JsonNode entry) throws CertificateException {
    var chain =
        new ByteArrayInputStream(Base64.getDecoder().decode(entry.path("certificate").asText()));
    var leaf = (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(chain);
    return leaf.getNotAfter().toInstant();
  }
}
