package network.mandala.admin.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CertificatesTest {
  /** Expires in March 2027. */
  static final String PEM =
      """
      -----BEGIN CERTIFICATE-----
      MIIBgTCCASegAwIBAgIUboO9wCYaPWvXdukuwrTfKqXcYg4wCgYIKoZIzj0EAwIw
      FjEUMBIGA1UEAwwLZXhhbXBsZS5jb20wHhcNMjYxMjI2MDY0NjE1WhcNMjcwMzI2
      MDY0NjE1WjAWMRQwEgYDVQQDDAtleGFtcGxlLmNvbTBZMBMGByqGSM49AgEGCCqG
      SM49AwEHA0IABG4mDE0nsJZDy+w/hEillwFyj6Ex3YAfEYti6FPM0l1YnWEyN//8
      tRxeAcx26FvmGXiSbLBBiuD4a0K8VW4EkqKjUzBRMB0GA1UdDgQWBBS9tL57XQcg
      BxADxi+tzeHz2MGLkTAfBgNVHSMEGDAWgBS9tL57XQcgBxADxi+tzeHz2MGLkTAP
      BgNVHRMBAf8EBTADAQH/MAoGCCqGSM49BAMCA0gAMEUCIQCMGm6jpRrXQLkyOY06
      aqWu6o0gg9rpT3kcQ7VAsCoMSgIgOpXVm8nU7Ia/QmAjmJm652QDF5Gtd3xJ9HsH
      vXHeh/8=
      -----END CERTIFICATE-----
      """;

  private static final List<String> HOSTS = List.of("example.com", "bridge.example.com");

  @TempDir Path folder;

  @Test
  void aHostLacksACertificateThatIsMissingOrExpired() throws IOException {
    var json =
        """
        {"acme": {"Certificates": [{"domain": {"main": "example.com"}, "certificate": "%s"}]}}
        """
            .formatted(Base64.getEncoder().encodeToString(PEM.getBytes(StandardCharsets.UTF_8)));

    var store = CertificateStore.load(Files.writeString(folder.resolve("acme.json"), json));

    assertThat(store.lacking(HOSTS, Instant.parse("2027-03-01T00:00:00Z")))
        .containsExactly("bridge.example.com");
    assertThat(store.lacking(HOSTS, Instant.parse("2027-04-01T00:00:00Z"))).isEqualTo(HOSTS);
  }

  @Test
  void aStoreThatIsStillBeingWrittenHasNone() throws IOException {
    for (var content : List.of("", "{\"acme\": {\"Cert")) {
      var store = CertificateStore.load(Files.writeString(folder.resolve("acme.json"), content));

      assertThat(store.lacking(HOSTS, Instant.EPOCH)).isEqualTo(HOSTS);
    }
  }

  @Test
  void findsTheLastRefusalOfTheseHostsInTraefiksLog() {
    var log =
        """
        ERR Unable to obtain ACME certificate for domains error="earlier" domains=["example.com"]
        ERR Unable to obtain ACME certificate for domains error="a problem:\\nno connection" domains=["example.com"]
        ERR Unable to obtain ACME certificate for domains error="a tenant's" domains=["a.b.example.com"]
        ERR Error configuring TLS error="secret does not exist" host="example.com"
        """;

    assertThat(Certificates.findRefusal(log, HOSTS)).contains("a problem: no connection");
    assertThat(Certificates.findRefusal(log, List.of("bridge.example.com"))).isEmpty();
  }
}
