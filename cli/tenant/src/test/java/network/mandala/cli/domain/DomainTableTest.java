package network.mandala.cli.domain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import network.mandala.crds.agent.DomainSharing;
import network.mandala.crds.agent.DomainState;
import network.mandala.crds.agent.DomainTarget;
import network.mandala.tenant.api.view.Domain;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DomainTableTest {
  @ParameterizedTest
  @CsvSource({
    "true, 2027-04-05T10:00:00Z, until 2027-04-05",
    "false, 2020-04-05T10:00:00Z, expired",
    "false, , none"
  })
  void theListShowsTheCertificateAndBothAccounts(boolean valid, String expiresAt, String cell) {
    var domain =
        new Domain(
            "shop.test",
            "shop",
            DomainTarget.AGENT,
            DomainState.VERIFIED,
            "Found.",
            null,
            new Domain.Certificate(valid, expiresAt, "Refused."),
            new DomainSharing("acme:own", "acme:other", null));

    var lines = DomainTable.of(List.of(domain)).lines().toList();

    assertThat(lines).hasSize(3);
    assertThat(lines.get(1)).contains(cell, "Shared with acme:other.", "Refused.");
    assertThat(lines.get(2)).endsWith(": acme:own");
  }
}
