package network.mandala.gateway.openai;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Clock;
import java.util.List;
import network.mandala.accounting.money.Network;
import network.mandala.accounting.money.Satoshis;
import network.mandala.ledger.apikey.KeyLimits;
import network.mandala.ledger.project.Contacts;
import network.mandala.ledger.project.LedgerProject;
import network.mandala.ledger.testing.MySqlServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class CallerLimitsIT {
  @RegisterExtension static final MySqlServer mysql = MySqlServer.shared();

  @Test
  void aKeyThatPaysAgentsCallsNoModels() {
    var project = "pays-agents";
    mysql
        .ledger()
        .projects()
        .register(
            new LedgerProject(
                project, project, project, "", Network.TEST, List.of(), Contacts.NONE));
    var keys = mysql.ledger().apiKeys();
    var limits = new KeyLimits(0, Satoshis.ZERO, Satoshis.ZERO, Satoshis.of(10), List.of());
    var forAgents = keys.create(project, "", limits, null);
    var forModels = keys.create(project, "", KeyLimits.NONE, null);
    var callers = new CallerLimits(keys, Clock.systemUTC());

    assertThat(callers.require(forModels.secret().reveal())).isEqualTo(forModels.key());
    assertThatThrownBy(() -> callers.require(forAgents.secret().reveal()))
        .hasMessageContaining("calls no models");
  }
}
