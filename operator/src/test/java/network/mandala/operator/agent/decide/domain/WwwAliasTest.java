package network.mandala.operator.agent.decide.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.time.Duration;
import java.util.List;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.DomainState;
import network.mandala.crds.agent.DomainStatus;
import network.mandala.crds.agent.DomainTarget;
import network.mandala.operator.agent.AnAgent;
import network.mandala.operator.agent.decide.observed.DomainDecision;
import network.mandala.operator.agent.decide.observed.DomainDecision.Routing;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class WwwAliasTest {

  private static final DomainClaim WWW =
      new DomainClaim("www.shop.test", DomainTarget.FRONTEND, "shop.test");

  @ParameterizedTest
  @EnumSource(Routing.class)
  void anAliasFollowsItsDomain(Routing routing) {
    var decision = decide(routing);

    assertThat(decision.routing()).isEqualTo(routing);
    assertThat(decision.isImplied()).isTrue();
    assertThat(decision.overdue()).as("nobody is asked for a proof of its own").isFalse();
    assertThat(decision.status().host()).isEqualTo("www.shop.test");
    assertThat(decision.status().impliedBy()).isEqualTo("shop.test");
    assertThat(decision.status().leadsTo()).isEqualTo(DomainTarget.FRONTEND);
  }

  @Test
  void aProofOfItsOwnIsStrongerWheneverItCame() {
    var other = agent("other", status(DomainState.VERIFIED, "2026-03-01T00:00:00Z", null));

    var decision = decide(Routing.ROUTED, other);

    assertThat(decision.routing()).isEqualTo(Routing.TAKEN);
    assertThat(decision.status().message()).contains("Another agent");
  }

  @Test
  void aClaimWithoutAProofAndAnotherThatIsImpliedTakeNothing() {
    assertThat(
            decide(
                    Routing.ROUTED,
                    agent("claims", status(DomainState.PENDING, null, null)),
                    agent(
                        "implies",
                        status(DomainState.VERIFIED, "2025-01-01T00:00:00Z", "shop.test")),
                    agent("me", status(DomainState.VERIFIED, "2025-01-01T00:00:00Z", null)))
                .routing())
        .isEqualTo(Routing.ROUTED);
  }

  @Test
  void whoGoesLeavesIt() {
    var leaving = agent("other", status(DomainState.VERIFIED, "2026-01-01T00:00:00Z", null));
    leaving.getMetadata().setDeletionTimestamp("2026-03-01T11:59:00Z");

    assertThat(decide(Routing.ROUTED, leaving).routing()).isEqualTo(Routing.ROUTED);
  }

  @Test
  void theInstallationsHostsAreReserved() {
    var claim = new DomainClaim("www.example.org", DomainTarget.FRONTEND, "");

    assertThat(
            WwwAlias.decide(claim, apex(Routing.ROUTED), agent("me"), AnAgent.SETTINGS, List.of())
                .routing())
        .isEqualTo(Routing.RESERVED);
  }

  private static DomainDecision decide(Routing apex, Agent... others) {
    return WwwAlias.decide(WWW, apex(apex), agent("me"), AnAgent.SETTINGS, List.of(others));
  }

  private static DomainDecision apex(Routing routing) {
    return new DomainDecision(
        new DomainStatus(
            "shop.test",
            DomainState.VERIFIED,
            "2026-02-01T00:00:00Z",
            null,
            "2026-02-01T00:00:00Z",
            "Found.",
            null,
            DomainTarget.FRONTEND,
            null),
        routing,
        false,
        Duration.ofHours(1));
  }

  private static DomainStatus status(DomainState state, String verifiedAt, String impliedBy) {
    return new DomainStatus(
        "www.shop.test",
        state,
        verifiedAt,
        null,
        null,
        "Judged.",
        null,
        DomainTarget.FRONTEND,
        impliedBy);
  }

  private static Agent agent(String name, DomainStatus... domains) {
    var agent = new Agent();
    agent.setMetadata(
        new ObjectMetaBuilder()
            .withName(name)
            .withUid("uid-of-" + name)
            .withGeneration(1L)
            .build());
    agent.setStatus(AnAgent.statusWith(List.of(domains)));
    return agent;
  }
}
