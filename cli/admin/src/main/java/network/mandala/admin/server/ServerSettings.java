package network.mandala.admin.server;

import java.io.ByteArrayInputStream;
import java.net.Inet4Address;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.HashMap;
import java.util.Map;
import network.mandala.admin.preflight.ChartValues;
import network.mandala.terminal.Failure;

/**
 * What the provider said about the server. Scripts put these into YAML without quoting, so their
 * characters are limited. Empty: not said.
 *
 * @param acmeCa PEM roots of the ACME server; empty for the system's
 * @param address the IPv4 address that the domain leads to
 */
record ServerSettings(
    String domain, String email, String acmeDirectory, String acmeCa, String address) {
  static final String LETS_ENCRYPT = "https://acme-v02.api.letsencrypt.org/directory";
  static final ServerSettings NONE = new ServerSettings("", "", LETS_ENCRYPT, "", "");

  private static final int MAX_LENGTH = 254;

  static ServerSettings parse(String properties, String acmeCa) {
    var values = new HashMap<String, String>();
    properties
        .lines()
        .map(line -> line.split("=", 2))
        .filter(pair -> pair.length == 2)
        .forEach(pair -> values.put(pair[0], pair[1]));
    return new ServerSettings(
        values.getOrDefault("domain", ""),
        values.getOrDefault("email", ""),
        values.getOrDefault("acme.directory", LETS_ENCRYPT),
        acmeCa,
        values.getOrDefault("address", ""));
  }

  String properties() {
    return "domain=%s\nemail=%s\nacme.directory=%s\naddress=%s\n"
        .formatted(domain, email, acmeDirectory, address);
  }

  /** The line by which the built-in Kubernetes lets peers in, if any. */
  static String peersProperty(ChartValues answers) {
    return answers.at("network.enabled").asBoolean() ? "peers=yes\n" : "";
  }

  /** These settings with the given ones on top. Fails unless the result is complete and valid. */
  ServerSettings updatedWith(ServerSettings given) {
    if (!domain.isEmpty() && !given.domain.isEmpty() && !domain.equals(given.domain)) {
      throw new Failure(
          "this server has the domain %s, which is part of every URL: leave out --domain, or delete the server with mandala server down"
              .formatted(domain));
    }
    var directory = or(given.acmeDirectory, acmeDirectory);
    var updated =
        new ServerSettings(
            or(given.domain, domain),
            or(given.email, email),
            directory,
            or(given.acmeCa, directory.equals(acmeDirectory) ? acmeCa : ""),
            or(given.address, address));
    updated.requireValid();
    return updated;
  }

  ServerSettings at(String newAddress) {
    return new ServerSettings(domain, email, acmeDirectory, acmeCa, newAddress);
  }

  /** By dotted path. */
  Map<String, String> chartValues() {
    return Map.of(
        "domain", domain,
        "tls.acme.email", email,
        "tls.acme.server", acmeDirectory,
        "tls.acme.caBundle", acmeCa);
  }

  private void requireValid() {
    require(
        domain.matches(".+\\.[a-z][a-z0-9-]*"),
        "\"%s\" is not a public domain: pass one like --domain agents.example.com"
            .formatted(domain));
    require(!email.isEmpty(), "the certificate authority needs a contact: pass --email ADDRESS");
    require(
        email.length() <= MAX_LENGTH
            && email.matches("[\\w%+-]+(\\.[\\w%+-]+)*@([A-Za-z0-9-]+\\.)+[A-Za-z0-9-]{2,}"),
        "\"%s\" is not an email address: pass one like --email admin@example.com".formatted(email));
    require(
        acmeDirectory.length() <= MAX_LENGTH
            && acmeDirectory.matches("https://[\\w.-]+(:\\d{1,5})?(/[\\w./~%-]*)?"),
        "--acme-directory needs an https URL without a query, such as " + LETS_ENCRYPT);
    require(
        acmeCa.isEmpty() || isCertificates(acmeCa),
        "--acme-ca needs a file with PEM certificates, and no key");
    require(
        address.isEmpty() || isAddress(address),
        "--public-address needs an IPv4 address, such as 203.0.113.7");
  }

  private static boolean isCertificates(String pem) {
    try {
      return pem.contains("BEGIN CERTIFICATE")
          && !pem.contains("PRIVATE KEY")
          && !CertificateFactory.getInstance("X.509")
              .generateCertificates(new ByteArrayInputStream(pem.getBytes(StandardCharsets.UTF_8)))
              .isEmpty();
    } catch (CertificateException e) {
      return false;
    }
  }

  private static boolean isAddress(String text) {
    try {
      return Inet4Address.ofLiteral(text).getHostAddress().equals(text);
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  private static void require(boolean holds, String problem) {
    if (!holds) {
      throw new Failure(problem);
    }
  }

  private static String or(String given, String otherwise) {
    return given.isEmpty() ? otherwise : given;
  }
}
