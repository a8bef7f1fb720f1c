package network.mandala.admin.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import network.mandala.terminal.Failure;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServerSettingsTest {
  private static final ServerSettings NOTHING = new ServerSettings("", "", "", "", "");
  private static final ServerSettings KEPT =
      new ServerSettings(
          "example.com",
          "a+b@example.com",
          "https://acme.test:14000/dir",
          CertificatesTest.PEM,
          "203.0.113.7");

  @Test
  void usesLetsEncryptByDefault() {
    var settings =
        ServerSettings.NONE.updatedWith(
            new ServerSettings("example.com", "a@example.com", "", "", ""));

    assertThat(settings.chartValues())
        .containsEntry("domain", "example.com")
        .containsEntry("tls.acme.server", ServerSettings.LETS_ENCRYPT);
  }

  @Test
  void remembersTheOptionsOfAnEarlierRun() {
    var stored = ServerSettings.parse(KEPT.properties(), KEPT.acmeCa());

    assertThat(stored.updatedWith(NOTHING)).isEqualTo(KEPT);
  }

  @Test
  void forgetsTheRootsOfAnotherAuthority() {
    var settings =
        KEPT.updatedWith(new ServerSettings("", "", ServerSettings.LETS_ENCRYPT, "", ""));

    assertThat(settings.acmeCa()).isEmpty();
  }

  @Test
  void refusesAnotherDomain() {
    assertThatThrownBy(() -> KEPT.updatedWith(new ServerSettings("example.org", "", "", "", "")))
        .hasMessageContaining("has the domain example.com");
  }

  @ParameterizedTest
  @CsvSource({
    "localhost, a@example.com, '', '', '', is not a public domain",
    "203.0.113.7, a@example.com, '', '', '', is not a public domain",
    "example.com, '', '', '', '', pass --email",
    "example.com, admin, '', '', '', is not an email address",
    "example.com, a@example, '', '', '', is not an email address",
    "example.com, a b@example.com, '', '', '', is not an email address",
    "example.com, a&b@example.com, '', '', '', is not an email address",
    "example.com, a@example.com, http://acme.test/dir, '', '', --acme-directory needs",
    "example.com, a@example.com, https://acme.test/dir?a&b, '', '', --acme-directory needs",
    "example.com, a@example.com, '', no certificate, '', --acme-ca needs",
    "example.com, a@example.com, '', '', 203.0.113, --public-address needs",
    "example.com, a@example.com, '', '', 2001:db8::1, --public-address needs"
  })
  void refusesBadInput(
      String domain, String email, String directory, String ca, String address, String problem) {
    var given = new ServerSettings(domain, email, directory, ca, address);

    assertThatThrownBy(() -> ServerSettings.NONE.updatedWith(given))
        .isInstanceOf(Failure.class)
        .hasMessageContaining(problem);
  }
}
