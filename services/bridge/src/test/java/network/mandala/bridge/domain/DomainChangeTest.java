package network.mandala.bridge.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Set;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.DomainTarget;
import org.junit.jupiter.api.Test;

class DomainChangeTest {
  private final Agent agent =
      Serialization.unmarshal(
          """
          spec:
            domains: [a.test]
            frontend: {domains: [b.test]}
            sharedDomains: {a.test: x, b.test: x, former.test: x}
          """,
          Agent.class);

  @Test
  void aRemovedDomainIsNoLongerShared() {
    assertThat(patch(List.of(), Set.of("b.test"))).contains("\"sharedDomains\":{\"b.test\":null}");
  }

  @Test
  void aDomainThatIsAddedAgainIsNotSharedAgain() {
    assertThat(patch(List.of(new ProjectDomain("former.test", DomainTarget.AGENT)), Set.of()))
        .contains("\"sharedDomains\":{\"former.test\":null}");
  }

  @Test
  void aDomainThatMovesToTheFrontendStaysShared() {
    assertThat(patch(List.of(new ProjectDomain("a.test", DomainTarget.FRONTEND)), Set.of()))
        .doesNotContain("sharedDomains");
  }

  private String patch(List<ProjectDomain> wanted, Set<String> dropped) {
    return Serialization.asJson(DomainChange.of(agent, wanted, dropped).orElseThrow());
  }
}
