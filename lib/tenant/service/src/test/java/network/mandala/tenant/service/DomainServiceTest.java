package network.mandala.tenant.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Set;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.DomainTarget;
import org.junit.jupiter.api.Test;

class DomainServiceTest {
  @Test
  void aDomainThatIsAddedAgainIsNotSharedAgain() {
    var agent =
        Serialization.unmarshal(
            "spec: {domains: [kept.test], sharedDomains: {kept.test: a, back.test: a}}",
            Agent.class);

    var patch =
        DomainService.specPatch(agent, DomainTarget.AGENT, Set.of("kept.test", "back.test"));

    assertThat(Serialization.asJson(patch)).contains("\"sharedDomains\":{\"back.test\":null}");
  }
}
