package network.mandala.operator.agent.decide.domain;

import static network.mandala.operator.agent.AnAgent.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.DomainCertificate;
import network.mandala.crds.agent.DomainSharing;
import network.mandala.crds.agent.DomainStatus;
import network.mandala.operator.agent.AnAgent;
import network.mandala.operator.agent.decide.observed.AgentSettings;
import network.mandala.operator.agent.decide.observed.DomainDecision;
import network.mandala.operator.agent.decide.observed.DomainDecision.Routing;
import network.mandala.operator.config.OperatorConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SharingRulesTest {
  private static final String SHARED = "domains: [a.test], sharedDomains: {a.test: other}";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          other | ROUTED     | false | other |
          other | UNVERIFIED | false |       | not verified
          other | TAKEN      | false |       | another agent
          other | RESERVED   | false |       | own host names
          other | ROUTED     | true  |       | blocked
          own   | ROUTED     | false |       | own account
          """)
  void onlyARoutedDomainOfAnOpenProjectIsShared(
      String account, Routing routing, boolean isBlocked, String sharedWith, String message) {
    var agent = agent(SHARED.replace("other", account), "host: a.test");

    var sharing = describe(agent, routing, settings(true, true), isBlocked);

    assertThat(sharing.account()).isEqualTo("own");
    assertThat(sharing.sharedWith()).isEqualTo(sharedWith);
    if (message == null) {
      assertThat(sharing.message()).isNull();
    } else {
      assertThat(sharing.message()).contains(message);
    }
  }

  @ParameterizedTest
  @CsvSource({"false, true", "true, false"})
  void anInstallationWithoutItsOwnOrdersOrProofsRefusesAndShowsNoAccount(
      boolean acme, boolean proof) {
    var settings = settings(acme, proof);

    assertThat(describe(agent(SHARED, "host: a.test"), Routing.ROUTED, settings, false))
        .isEqualTo(new DomainSharing(null, null, DomainSharing.NOT_OFFERED));
    assertThat(
            describe(agent("domains: [a.test]", "host: a.test"), Routing.ROUTED, settings, false))
        .isNull();
  }

  @Test
  void theWwwNameOfAFrontendIsSharedWithItsDomain() {
    var agent =
        agent(
            "frontend: {domains: [a.test]}, sharedDomains: {a.test: other}",
            "host: www.a.test, impliedBy: a.test, sharing: {sharedWith: other}");

    assertThat(describe(agent, Routing.ROUTED, settings(true, true), false).sharedWith())
        .isEqualTo("other");
    assertThat(SharingRules.accounts(Stream.of(agent))).isEqualTo(Map.of("www.a.test", "other"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          domains: [a.test], sharedDomains: {a.test: other} | {sharedWith: other} | other
          domains: [a.test], sharedDomains: {a.test: other} | {account: own}      |
          domains: [a.test], sharedDomains: {a.test: third} | {sharedWith: other} |
          domains: [a.test]                                 | {sharedWith: other} |
          sharedDomains: {a.test: other}                    | {sharedWith: other} |
          """)
  void challengesAreAnsweredWhileSpecAndStatusAgree(String spec, String sharing, String account) {
    var agent = agent(spec, "host: a.test, sharing: " + sharing);

    assertThat(SharingRules.accounts(Stream.of(agent)).get("a.test")).isEqualTo(account);
  }

  @Test
  void aDomainWhoseRouteIsRefusedIsNotReportedAsSharedButIsTriedAgain() {
    var agent = agent(SHARED, "host: a.test, sharing: {account: own, sharedWith: other}");
    var shared =
        new DomainDecision(
            agent.getStatus().domains().getFirst(), Routing.ROUTED, false, Duration.ofDays(1));

    var sharing = SharingRules.withoutRoute(shared).status().sharing();

    assertThat(sharing.sharedWith()).isNull();
    assertThat(sharing.message()).contains("refuses the route");
    var status = "host: a.test, sharing: " + Serialization.asJson(sharing);
    assertThat(SharingRules.accounts(Stream.of(agent(SHARED, status))))
        .isEqualTo(Map.of("a.test", "other"));
  }

  @Test
  void aHostThatTwoAgentsShareDifferentlyIsNotAnsweredFor() {
    var status = "host: a.test, sharing: {sharedWith: other}";
    var former = agent(SHARED.replace("other", "third"), status.replace("other", "third"));

    assertThat(SharingRules.accounts(Stream.of(agent(SHARED, status), former))).isEmpty();
  }

  @Test
  void anExpiredCertificateIsLacking() {
    DomainStatus status =
        agent(SHARED, "host: a.test")
            .getStatus()
            .domains()
            .getFirst()
            .with(new DomainCertificate("tls", NOW.toString(), null, null));

    assertThat(AgentCertificates.isLacking(status, NOW.minusSeconds(1))).isFalse();
    assertThat(AgentCertificates.isLacking(status, NOW)).isTrue();
  }

  private static DomainSharing describe(
      Agent agent, Routing routing, AgentSettings settings, boolean isBlocked) {
    var decision =
        new DomainDecision(
            agent.getStatus().domains().getFirst(), routing, false, Duration.ofDays(1));
    return SharingRules.describe(
            decision, agent.getSpec(), settings, isBlocked, () -> Optional.of("own"))
        .status()
        .sharing();
  }

  private static Agent agent(String spec, String domain) {
    return Serialization.unmarshal(
        "metadata: {name: shop}\nspec: {%s}\nstatus: {domains: [{%s}]}".formatted(spec, domain),
        Agent.class);
  }

  private static AgentSettings settings(boolean acme, boolean proof) {
    var day = Duration.ofDays(1);
    var domains = new OperatorConfig.Domains(proof, day, day, List.of(), day);
    var it = AnAgent.SETTINGS;
    return new AgentSettings(
        it.domain(),
        it.url(),
        it.ingress(),
        domains,
        acme,
        it.registryHost(),
        it.images(),
        it.prices(),
        it.build(),
        it.trustBundle(),
        it.gpuRuntimeClassName(),
        it.teeRuntimeClassName(),
        it.rolloutTimeout(),
        it.driftCheck(),
        it.funding(),
        it.modelsUrl(),
        it.stopsOverfullVolumes(),
        it.bridgeUrl(),
        it.keepRemovedData(),
        it.providerBackupAge());
  }
}
