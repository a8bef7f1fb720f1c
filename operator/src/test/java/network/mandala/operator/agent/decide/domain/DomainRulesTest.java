package network.mandala.operator.agent.decide.domain;

import static network.mandala.operator.agent.AnAgent.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.DomainState;
import network.mandala.crds.agent.DomainStatus;
import network.mandala.crds.agent.DomainTarget;
import network.mandala.domain.DomainProof;
import network.mandala.operator.agent.AnAgent;
import network.mandala.operator.agent.decide.observed.DomainDecision;
import network.mandala.operator.agent.decide.observed.DomainDecision.Routing;
import network.mandala.operator.config.OperatorConfig;
import network.mandala.operator.domain.DnsAnswer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DomainRulesTest {

  private static final String DOMAIN = "shop.test";
  private static final DomainProof PROOF = DomainProof.ofAgent("0123");
  private static final Set<String> PROVED = Set.of("mandala-project-verification=0123:agent");
  private static final Set<String> OF_ANOTHER = Set.of("mandala-project-verification=4567:agent");

  @Test
  void aNewDomainIsLookedUpAndItsRecordIsShown() {
    var decision = decide(agent("me"), null);

    assertThat(decision.overdue()).isTrue();
    assertThat(decision.routing()).isEqualTo(Routing.UNVERIFIED);
    assertThat(decision.status().state()).isEqualTo(DomainState.PENDING);
    assertThat(decision.status().message())
        .contains(
            "Create the TXT record mandala_project.shop.test with the value"
                + " mandala-project-verification=0123:agent");
  }

  @Test
  void aProofThatIsFoundOpensTheDomain() {
    var decision = decide(agent("me"), checked(PROVED, NOW.minusSeconds(1)));

    assertThat(decision.routing()).isEqualTo(Routing.ROUTED);
    assertThat(decision.overdue()).isFalse();
    assertThat(decision.recheck()).isEqualTo(Duration.ofDays(1).minusSeconds(1));
    assertThat(decision.status())
        .isEqualTo(
            new DomainStatus(
                DOMAIN,
                DomainState.VERIFIED,
                "2026-03-01T11:59:59Z",
                null,
                "2026-03-01T11:59:59Z",
                "The TXT record was found.",
                null,
                DomainTarget.AGENT,
                null));
  }

  @Test
  void theProofOfAnotherProjectIsNone() {
    assertThat(decide(agent("me"), checked(OF_ANOTHER, NOW)).routing())
        .isEqualTo(Routing.UNVERIFIED);
  }

  @ParameterizedTest
  @CsvSource({"1, 5", "2, 10", "3, 20", "8, 600", "1000, 600"})
  void lookupsOfAMissingRecordBackOff(int times, int seconds) {
    var decision = decide(agent("me"), new DnsAnswer(Set.of(), "", NOW, times));

    assertThat(decision.overdue()).isFalse();
    assertThat(decision.recheck()).isEqualTo(Duration.ofSeconds(seconds));
    assertThat(
            decideAt(NOW.plusSeconds(seconds), new DnsAnswer(Set.of(), "", NOW, times)).overdue())
        .isTrue();
  }

  @Test
  void aSpecChangeResetsTheBackoff() {
    var agent = agent("me");
    agent.getMetadata().setGeneration(2L);

    var decision = decide(agent, new DnsAnswer(Set.of(), "", NOW.minusSeconds(6), 100));

    assertThat(decision.overdue()).isTrue();
  }

  @Test
  void aVerifiedDomainIsLookedAtOnceADayAndNotAfterARestart() {
    var agent = agent("me", verified("2026-02-01T00:00:00Z", "2026-03-01T11:00:00Z"));

    assertThat(decide(agent, null).overdue()).isFalse();
    assertThat(decide(agent, null).routing()).isEqualTo(Routing.ROUTED);
    assertThat(decide(agent, null).recheck()).isEqualTo(Duration.ofHours(23));
    var old = agent("me", verified("2026-02-01T00:00:00Z", "2026-02-28T11:59:00Z"));
    assertThat(decide(old, null).overdue()).isTrue();
  }

  @Test
  void aProofThatIsFoundAgainKeepsItsAge() {
    var agent = agent("me", missing("2026-02-01T00:00:00Z", "2026-02-28T12:00:00Z"));

    var status = decide(agent, checked(PROVED, NOW)).status();

    assertThat(status.verifiedAt()).isEqualTo("2026-02-01T00:00:00Z");
    assertThat(status.missingSince()).isNull();
  }

  @Test
  void aDnsOutageRemovesNoDomain() {
    var agent = agent("me", verified("2026-02-01T00:00:00Z", "2026-02-28T12:00:00Z"));

    var decision = decide(agent, new DnsAnswer(Set.of(), "it does not answer", NOW, 1));

    assertThat(decision.routing()).isEqualTo(Routing.ROUTED);
    assertThat(decision.status()).isEqualTo(agent.getStatus().domains().getFirst());
    assertThat(decision.recheck()).isEqualTo(Duration.ofMinutes(10));
  }

  @Test
  void aDnsOutageVerifiesNothing() {
    var decision = decide(agent("me"), new DnsAnswer(Set.of(), "it says SERVFAIL", NOW, 1));

    assertThat(decision.routing()).isEqualTo(Routing.UNVERIFIED);
    assertThat(decision.status().checkedAt()).isNull();
    assertThat(decision.status().message())
        .startsWith("The DNS lookup of mandala_project.shop.test failed: it says SERVFAIL")
        .contains("Create the TXT record");
  }

  @Test
  void aMissingRecordHasAGracePeriod() {
    var agent = agent("me", verified("2026-02-01T00:00:00Z", "2026-02-28T12:00:00Z"));

    var warned = decide(agent, checked(Set.of(), NOW));

    assertThat(warned.routing()).isEqualTo(Routing.ROUTED);
    assertThat(warned.status().missingSince()).isEqualTo("2026-03-01T12:00:00Z");
    assertThat(warned.status().message()).contains("until 2026-03-04T12:00:00Z", "Create the TXT");
    assertThat(warned.recheck()).isEqualTo(Duration.ofHours(1));

    var end = NOW.plus(Duration.ofDays(3));
    assertThat(decide(agent("me", warned.status()), checked(Set.of(), end.minusSeconds(1))))
        .extracting(DomainDecision::routing)
        .isEqualTo(Routing.ROUTED);
    var gone = decide(agent("me", warned.status()), checked(Set.of(), end));
    assertThat(gone.routing()).isEqualTo(Routing.UNVERIFIED);
    assertThat(gone.status().state()).isEqualTo(DomainState.FAILED);
  }

  @Test
  void aDomainThatWasLostIsVerifiedAgain() {
    var lost =
        new DomainStatus(
            DOMAIN,
            DomainState.FAILED,
            null,
            null,
            "2026-02-28T12:00:00Z",
            "Gone.",
            null,
            DomainTarget.AGENT,
            null);

    var status = decide(agent("me", lost), checked(PROVED, NOW)).status();

    assertThat(status.state()).isEqualTo(DomainState.VERIFIED);
    assertThat(status.verifiedAt()).isEqualTo("2026-03-01T12:00:00Z");
  }

  @Test
  void anAnswerThatIsOlderThanTheStatusIsNotTrusted() {
    var agent = agent("me", verified("2026-02-01T00:00:00Z", "2026-03-01T11:00:00Z"));

    var decision = decide(agent, checked(Set.of(), NOW.minus(Duration.ofHours(2))));

    assertThat(decision.status().missingSince()).isNull();
  }

  @ParameterizedTest
  @ValueSource(strings = {"example.org", "other.demo.example.org", "a.example.org"})
  void theInstallationsHostsAreReserved(String domain) {
    var decision = rules(agent("me"), true).decide(domain, checked(PROVED, NOW), List.of());

    assertThat(decision.routing()).isEqualTo(Routing.RESERVED);
    assertThat(decision.status().state()).isEqualTo(DomainState.FAILED);
    assertThat(decision.overdue()).isFalse();
  }

  @Test
  void aNameThatOnlyEndsLikeTheInstallationsIsFree() {
    assertThat(rules(agent("me"), true).decide("notexample.org", null, List.of()).routing())
        .isEqualTo(Routing.UNVERIFIED);
  }

  @Test
  void theEarlierProofHasTheDomain() {
    var me = agent("me", verified("2026-02-02T00:00:00Z", "2026-03-01T11:00:00Z"));
    var earlier = agent("other", verified("2026-02-01T00:00:00Z", "2026-03-01T11:00:00Z"));
    var later = agent("other", verified("2026-02-03T00:00:00Z", "2026-03-01T11:00:00Z"));

    assertThat(decide(me, null, me, earlier).routing()).isEqualTo(Routing.TAKEN);
    assertThat(decide(me, null, me, later).routing()).isEqualTo(Routing.ROUTED);
  }

  @Test
  void aClaimWithoutAProofBlocksNobody() {
    var me = agent("me", verified("2026-02-02T00:00:00Z", "2026-03-01T11:00:00Z"));
    var squatter =
        agent(
            "other",
            new DomainStatus(
                DOMAIN,
                DomainState.PENDING,
                null,
                null,
                null,
                "Not found.",
                null,
                DomainTarget.AGENT,
                null));

    assertThat(decide(me, null, me, squatter, agent("third")).routing()).isEqualTo(Routing.ROUTED);
  }

  @Test
  void aProofThatIsThereBeatsOneThatHasGone() {
    var me = agent("me", verified("2026-02-28T00:00:00Z", "2026-03-01T11:00:00Z"));
    var seller = agent("other", missing("2025-01-01T00:00:00Z", "2026-02-28T12:00:00Z"));

    assertThat(decide(me, null, me, seller).routing()).isEqualTo(Routing.ROUTED);
    assertThat(decide(seller, null, me, seller).routing()).isEqualTo(Routing.TAKEN);
  }

  @Test
  void aDeletedAgentReleasesItsDomain() {
    var me = agent("me", verified("2026-02-02T00:00:00Z", "2026-03-01T11:00:00Z"));
    var leaving = agent("other", verified("2026-02-01T00:00:00Z", "2026-03-01T11:00:00Z"));
    leaving.getMetadata().setDeletionTimestamp("2026-03-01T11:59:00Z");

    assertThat(decide(me, null, me, leaving).routing()).isEqualTo(Routing.ROUTED);
  }

  @Test
  void atTheSameMomentTheOlderAgentHasIt() {
    var me = agent("me", verified("2026-02-02T00:00:00Z", "2026-03-01T11:00:00Z"));
    var other = agent("other", verified("2026-02-02T00:00:00Z", "2026-03-01T11:00:00Z"));
    me.getMetadata().setCreationTimestamp("2026-01-01T00:00:00Z");
    other.getMetadata().setCreationTimestamp("2026-01-02T00:00:00Z");

    assertThat(decide(me, null, me, other).routing()).isEqualTo(Routing.ROUTED);
    assertThat(decide(other, null, me, other).routing()).isEqualTo(Routing.TAKEN);
  }

  @Test
  void whereNoProofIsAskedForTheFirstHasTheDomain() {
    var decision = rules(agent("me"), false).decide(DOMAIN, null, List.of());

    assertThat(decision.routing()).isEqualTo(Routing.ROUTED);
    assertThat(decision.overdue()).isFalse();
    assertThat(decision.status().verifiedAt()).isEqualTo("2026-03-01T12:00:00Z");
    var first = agent("other", verified("2026-02-01T00:00:00Z", null));
    assertThat(rules(agent("me"), false).decide(DOMAIN, null, List.of(first)).routing())
        .isEqualTo(Routing.TAKEN);
  }

  @Test
  void aDomainThatMovesToTheFrontendIsVerifiedAgain() {
    var agent = agent("me", verified("2026-02-01T00:00:00Z", "2026-03-01T11:00:00Z"));
    var rules =
        new DomainRules(
            agent, AnAgent.SETTINGS, DomainTarget.FRONTEND, DomainProof.ofFrontend("0123"), NOW);

    var before = rules.decide(DOMAIN, checked(PROVED, NOW), List.of());
    var after =
        rules.decide(
            DOMAIN, checked(Set.of("cars-project-verification=0123:frontend"), NOW), List.of());

    assertThat(before.routing()).isEqualTo(Routing.UNVERIFIED);
    assertThat(before.status().message()).contains("mandala-project-verification=0123:frontend");
    assertThat(after.routing()).isEqualTo(Routing.ROUTED);
    assertThat(after.status().leadsTo()).isEqualTo(DomainTarget.FRONTEND);
  }

  @Test
  void anAliasIsVerifiedAgainWhenItIsListed() {
    var implied =
        new DomainStatus(
            DOMAIN,
            DomainState.VERIFIED,
            "2026-02-01T00:00:00Z",
            null,
            null,
            "Alias of another.",
            null,
            DomainTarget.AGENT,
            "another.test");

    assertThat(decide(agent("me", implied), null).routing()).isEqualTo(Routing.UNVERIFIED);
    assertThat(
            decide(
                    agent("me", verified("2026-02-02T00:00:00Z", "2026-03-01T11:00:00Z")),
                    null,
                    agent("other", implied))
                .routing())
        .isEqualTo(Routing.ROUTED);
  }

  @Test
  void aProjectWithoutAnIdentityProvesNothingAndLosesNothing() {
    var agent = agent("me", verified("2026-02-01T00:00:00Z", "2026-02-01T00:00:00Z"));
    var rules = new DomainRules(agent, AnAgent.SETTINGS, DomainTarget.AGENT, null, NOW);

    var decision = rules.decide(DOMAIN, checked(Set.of(), NOW), List.of());

    assertThat(decision.status()).isEqualTo(agent.getStatus().domains().getFirst());
    assertThat(decision.overdue()).isFalse();
  }

  private static DomainDecision decide(Agent agent, DnsAnswer checked, Agent... others) {
    return rules(agent, true).decide(DOMAIN, checked, Arrays.asList(others));
  }

  private static DomainDecision decideAt(Instant now, DnsAnswer checked) {
    return new DomainRules(agent("me"), AnAgent.SETTINGS, DomainTarget.AGENT, PROOF, now)
        .decide(DOMAIN, checked, List.of());
  }

  private static DomainRules rules(Agent agent, boolean requireProof) {
    var settings = AnAgent.SETTINGS;
    var domains = settings.domains();
    return new DomainRules(
        agent,
        AnAgent.settings(
            new OperatorConfig.Domains(
                requireProof,
                domains.recheck(),
                domains.grace(),
                domains.nameServers(),
                domains.nameServerTimeout())),
        DomainTarget.AGENT,
        PROOF,
        NOW);
  }

  private static DnsAnswer checked(Set<String> proofs, Instant at) {
    return new DnsAnswer(proofs, "", at, 1);
  }

  private static DomainStatus verified(String since, String checkedAt) {
    return new DomainStatus(
        DOMAIN,
        DomainState.VERIFIED,
        since,
        null,
        checkedAt,
        "Found.",
        null,
        DomainTarget.AGENT,
        null);
  }

  private static DomainStatus missing(String since, String missingSince) {
    return new DomainStatus(
        DOMAIN,
        DomainState.VERIFIED,
        since,
        missingSince,
        missingSince,
        "Missing.",
        null,
        DomainTarget.AGENT,
        null);
  }

  private static Agent agent(String name, DomainStatus... domains) {
    var agent = new Agent();
    agent.setMetadata(
        new ObjectMetaBuilder()
            .withName(name)
            .withUid("uid-of-" + name)
            .withGeneration(1L)
            .withCreationTimestamp("2026-01-01T00:00:00Z")
            .build());
    agent.setStatus(AnAgent.statusWith(Arrays.asList(domains)));
    return agent;
  }
}
