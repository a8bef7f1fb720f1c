package network.mandala.operator.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.prometheus.metrics.model.snapshots.Labels;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentStatus;
import network.mandala.crds.agent.ReleaseState;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.operator.agent.decide.plan.AgentPlan;
import network.mandala.operator.agent.decide.release.Releases;
import network.mandala.operator.agent.decide.status.AgentStatuses;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NoticeFindingTest {
  private static final Instant NOW = Instant.parse("2026-01-10T12:00:00Z");
  private static final String IMAGE = "image: web";
  private static final String GIT = "git: {url: 'https://git.test/a'}";

  /** A condition is its type, status, reason and age in minutes. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          Ready True Running 0                  |                                      |
          Ready True Sleeping 0                 |                                      |
          Ready False Suspended 0               |                                      |
          Ready False NodeError 60              |                                      |
          Built False BuildFailed 60            |                                      |
          Crashing True CrashLooping 0          |                                      | Crash=CrashLooping
          Crashing True OutOfMemory 0           |                                      | Crash=OutOfMemory
          Crashing True Recovering 9            |                                      | Crash=
          RunsFailing True RunsSkipped 0        |                                      | Run=RunsSkipped
          Ready True Running 0                  | backups: [{name: redis, owner: Tenant, state: Overdue}, {name: redis, owner: Provider, state: Scheduled}] | Backup=ScheduledBackupMissing
          Ready True Running 0                  | backups: [{name: redis, owner: Provider, state: Overdue}] | ProviderBackup=ProviderBackupMissing
          Ready False ProjectSuspended 0        | databases: [{name: redis}]           | Backup=
          Ready False ProjectSuspended 0        | domains: [{host: a.test}]            | Certificate=
          Ready False Suspended 0,Certified False CertificateRefused 11 | domains: [{host: a.test, sharing: {sharedWith: b}}] | Certificate=CertificateRefused
          Certified False CertificateRefused 9  | domains: [{host: a.test}]            | Certificate=
          Certified False CertificateRefused 11 | domains: [{host: a.test}]            | Certificate=CertificateRefused
          Certified Unknown CertificatePending 60 | domains: [{host: a.test}]          | Certificate=
          Certified False HostNotCovered 60     |                                      |
          Certified True Certified 60           | domains: [{host: a.test, certificate: {renewsAt: '2026-01-10T00:00:00Z', message: refused}}] |
          Certified True Certified 60           | domains: [{host: a.test, certificate: {renewsAt: '2026-01-09T00:00:00Z', message: refused}}] | Certificate=CertificateNotRenewed
          Certified True Certified 60           | domains: [{host: a.test, certificate: {renewsAt: '2026-01-09T00:00:00Z'}}] | Certificate=
          """)
  void aStatusShowsAProblemOrLeavesItUndecided(String condition, String more, String expected) {
    assertThat(findings(agent(IMAGE, condition, more))).isEqualTo(expected == null ? "" : expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          RolledOut True Running 0                | Active     |
          Fetched Unknown Fetching 60             | Active     | Deployment=
          Fetched False FetchFailed 9             | Active     | Deployment=
          Fetched False FetchFailed 11            | Active     | Deployment=FetchFailed
          Built Unknown Building 0                | Active     | Deployment=
          Built False BuildFailed 0               | Active     | Deployment=BuildFailed
          Built False RegistryUnavailable 60      | Active     | Deployment=
          RolledOut False ReleaseCommandFailed 0  | Active     | Deployment=ReleaseCommandFailed
          RolledOut False RolloutTimedOut 0       | Failed     | Deployment=RolloutTimedOut
          RolledOut False Unhealthy 0             | RollingOut | Deployment=
          RolledOut False Unhealthy 0             | Failed     | Deployment=Unhealthy
          RolledOut False Unhealthy 0             | Active     | Deployment=
          RolledOut False CrashLooping 0          | RollingOut | Deployment=
          RolledOut False DiskLimitExceeded 0     | Active     | Deployment=
          Ready False Suspended 0                 | Failed     | Deployment=
          """)
  void aDeploymentFromGitFailsWhenItNeedsTheTenant(
      String condition, String release, String expected) {
    var agent = agent(GIT, condition, "releases: [{id: a, state: %s}]".formatted(release));

    assertThat(findings(agent)).isEqualTo(expected == null ? "" : expected);
  }

  @Test
  void aCommitThatIsNotJudgedYetIsNoRecovery() {
    var agent = agent(GIT, "Built True Built 0", null);
    agent.getMetadata().setGeneration(2L);

    assertThat(findings(agent)).isEqualTo("Deployment=");
  }

  /** The release a is the older one. With a frontend, the label of its pods is another. */
  @ParameterizedTest
  @CsvSource({
    "RollingOut, Active, null, b, Crash= Deployment=",
    "Failed, Active, null, b, Crash= Deployment=CrashLooping",
    "Failed, Active, null, a, Crash=OutOfMemory Deployment=CrashLooping",
    "RollingOut, Active, pods, b, Crash= Deployment=",
    "RollingOut, Active, pods, pods, Crash=OutOfMemory Deployment=",
    "Failed, Active, pods, b, Crash= Deployment=CrashLooping",
    "Failed, Active, pods, pods, Crash=OutOfMemory Deployment=CrashLooping",
    "Failed, Failed, null, b, Crash=OutOfMemory Deployment="
  })
  void aCommitThatCrashesBeforeItReplacesTheActiveOneIsOnlyAFailedDeployment(
      String newest, String older, String label, String crashed, String expected) {
    var more =
        "releases: [{id: b, state: %s}, {id: a, state: %s}]\n  release: a\n  releaseLabel: %s\n  crashes: [{release: %s}]"
            .formatted(newest, older, label, crashed);

    var agent = agent(GIT, "RolledOut False CrashLooping 0,Crashing True OutOfMemory 0", more);

    assertThat(findings(agent)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"Failed, Run=RunFailed", "Running, Run=RunsSkipped", "Complete, ''"})
  void theStatusThatTheOperatorDecidesForARunGivesItsFinding(String job, String expected) {
    var agent = AnAgent.asking("{source: {image: a}, schedule: {cron: '@hourly'}}");
    var target = agent.target("a");
    var observed = agent.recorded(target).scheduled(target).with(ARun.in(job)).observed();
    var plan = AgentPlan.decide(observed, AnAgent.NOW);

    observed.agent().setStatus(AgentStatuses.of(observed, plan, null, AnAgent.NOW));

    assertThat(findings(observed.agent())).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"a, Crash=OutOfMemory", "b, Crash="})
  void besideAFrontendOnlyTheCrashOfTheReleaseThatServesIsTold(String crashed, String expected) {
    var agent = AnAgent.asking("{source: {image: b}, frontend: {image: f}}");
    var old = agent.target("a");
    var commit = agent.target("b");
    var served = Releases.record(List.of(), old, AnAgent.NOW, null, null);
    var releases =
        Releases.record(
            Releases.withState(served, old.id(), ReleaseState.ACTIVE),
            commit,
            AnAgent.NOW,
            null,
            null);
    agent.with(
        Serialization.unmarshal(
            Serialization.asJson(Map.of("releases", releases)), AgentStatus.class));
    agent.recorded(old).recorded(commit).running(commit, 0, 1);
    agent.with(
        APod.of(agent.target(crashed))
            .waiting("CrashLoopBackOff", "")
            .endedBefore(137, "OOMKilled", "", 1)
            .at(AnAgent.NOW)
            .pod());
    var observed = agent.observed();
    var plan = AgentPlan.decide(observed, AnAgent.NOW);

    observed.agent().setStatus(AgentStatuses.of(observed, plan, null, AnAgent.NOW));

    // A service of an application gets its commits from the main agent.
    observed.agent().getMetadata().setLabels(Map.of(LabelKeys.PARENT, "main"));
    assertThat(findings(observed.agent()).split(" ")).contains(expected);
  }

  @Test
  void aPreviewHasNoFindings() {
    var agent = agent(GIT, "Built False BuildFailed 0", null);
    agent.getMetadata().setLabels(Map.of(LabelKeys.PREVIEW, "web"));

    assertThat(findings(agent)).isEmpty();
  }

  @Test
  void theSeriesHaveTheNamesAndLabelsThatBillingReads() {
    var agent = agent(IMAGE, "Crashing True OutOfMemory 0", null);

    var series =
        new NoticeMetrics(() -> true, () -> Stream.of(agent, new Agent()), () -> NOW).collect();

    assertThat(series.stream().map(it -> it.getMetadata().getName()))
        .containsExactly("mandala_agent_problem", "mandala_agent_problems_complete");
    assertThat(series.get(0).getDataPoints().stream().map(it -> (Object) it.getLabels()))
        .containsExactly(
            Labels.of(
                "problem_namespace", "mandala-project-shop",
                "problem_agent", "web",
                "problem_kind", "Crash",
                "problem_reason", "OutOfMemory"));
  }

  @Test
  void anOperatorWithoutItsCacheDoesNotClaimThatAllIsWell() {
    assertThat(new NoticeMetrics(() -> false, Stream::empty, () -> NOW).collect()).isEmpty();
  }

  private static String findings(Agent agent) {
    return NoticeFinding.of(agent, NOW).stream()
        .map(finding -> finding.kind().word() + "=" + finding.reason())
        .collect(Collectors.joining(" "));
  }

  private static Agent agent(String source, String conditions, String more) {
    return Serialization.unmarshal(
        """
        metadata: {name: web, namespace: mandala-project-shop, generation: 1}
        spec: {source: {%s}}
        status:
          observedGeneration: 1
          conditions: %s
          %s
        """
            .formatted(
                source,
                Stream.of(conditions.split(",")).map(NoticeFindingTest::condition).toList(),
                more == null ? "" : more),
        Agent.class);
  }

  private static String condition(String text) {
    var words = text.split(" ", -1);
    return "{type: %s, status: '%s', reason: %s, lastTransitionTime: '%s'}"
        .formatted(words[0], words[1], words[2], NOW.minusSeconds(60 * Long.parseLong(words[3])));
  }
}
