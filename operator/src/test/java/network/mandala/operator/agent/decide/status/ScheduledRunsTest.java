package network.mandala.operator.agent.decide.status;

import static network.mandala.operator.agent.AnAgent.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mandala.crds.agent.AgentStatus;
import network.mandala.crds.agent.RunResult;
import network.mandala.crds.condition.StatusConditions;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.http.Json;
import network.mandala.operator.agent.ARun;
import network.mandala.operator.agent.AnAgent;
import network.mandala.operator.agent.decide.AgentAction;
import network.mandala.operator.agent.decide.AgentDecision;
import network.mandala.operator.agent.decide.plan.AgentPlan;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** It is 12:00, and the run of {@link ARun} began at 7:00. */
class ScheduledRunsTest {
  private static final String HOURLY = "schedule: {cron: '@hourly'}";
  private static final String RESTARTED = HOURLY + ", restartedAt: '2026-03-01T11:59:00Z'";

  @ParameterizedTest
  @CsvSource({"'',3600", "', timeout: 90s',90", "', timeout: 2d',172800"})
  void aNewScheduleHasItsOwnTimeLimitOrTheDefault(String timeout, long seconds) {
    var agent = scheduled("schedule: {cron: '@daily'%s}".formatted(timeout));

    assertThat(limitSeconds(agent)).isEqualTo(seconds);
    assertThat(ready(status(agent)).getMessage()).doesNotContain("no time limit");
  }

  @Test
  void aScheduleOfAnEarlierOperatorGetsAWarningAndNoLimit() {
    var agent = scheduled(HOURLY);
    agent.with(withoutDefaultTimeout(status(agent))).with(status(agent));

    assertThat(limitSeconds(agent)).isNull();
    assertThat(ready(status(agent)).getMessage())
        .contains("no time limit", "mandala agent set hello schedule.timeout=1h");
  }

  @Test
  void aScheduleOfAnEarlierOperatorGetsNoLimitFromASuspensionWithoutItsCronJob() {
    var suspended =
        AnAgent.asking("{source: {image: a}, suspend: true, %s}".formatted(HOURLY))
            .with(withoutDefaultTimeout(status(scheduled(HOURLY))));

    assertThat(limitSeconds(scheduled(HOURLY).with(status(suspended)))).isNull();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {cron: '0 7 * * *'}                   | Scheduled   | 2026-03-02T07:00:00Z | starts at 2026-03-02 07:00 Etc/UTC if it has ended by then
          {cron: '55 11 * * *'}                 | Scheduled   |                      | due at 2026-03-01 11:55 Etc/UTC waits for it
          {cron: '50 11 * * *'}                 | RunsSkipped |                      | 'mandala agent restart hello' ends it
          {cron: '55,58 11 * * *'}              | RunsSkipped |                      | Runs are being skipped
          {cron: '@hourly', overlap: Allow}     | Scheduled   | 2026-03-01T13:00:00Z | Next run at
          {cron: '@hourly', overlap: Replace}   | Scheduled   | 2026-03-01T13:00:00Z | Next run at
          """)
  void anActiveRunLeavesNoPromiseOfARunThatItHoldsBack(
      String schedule, String reason, String next, String words) {
    var status = status(scheduled("schedule: " + schedule).with(ARun.in("Running")));

    assertThat(ready(status).getStatus()).isEqualTo("True");
    assertThat(ready(status).getReason()).isEqualTo(reason);
    assertThat(ready(status).getMessage()).contains(words);
    assertThat(status.schedule().nextRunAt()).isEqualTo(next);
    assertThat(failing(status).isPresent()).isEqualTo(reason.equals("RunsSkipped"));
  }

  @Test
  void aRunThatReachedItsLimitSaysSoAndHowToRaiseIt() {
    var job =
        ARun.in("Failed").edit().withNewSpec().withActiveDeadlineSeconds(3600L).endSpec().build();
    job.getStatus().getConditions().getFirst().setReason("DeadlineExceeded");

    var status = status(scheduled(HOURLY).with(job));

    assertThat(ready(status).getReason()).isEqualTo("RunTimedOut");
    assertThat(ready(status).getMessage()).contains("limit of 60 min", "schedule.timeout");
    assertThat(failing(status)).map(Condition::getReason).contains("RunTimedOut");
  }

  @ParameterizedTest
  @CsvSource({
    "2026-03-01T11:59:00Z,,true",
    "2026-03-01T11:59:00Z,2026-03-01T05:00:00Z,true",
    "2026-03-01T13:59:00+02:00,,true",
    "2026-03-01T13:59:00+30:00,,true",
    "2026-03-01T06:00:00Z,,false",
    "2030-01-01T00:00:00Z,2030-01-01T00:00:00Z,false"
  })
  void aRestartEndsOnlyARunThatBeganBeforeIt(String restartedAt, String ofRun, boolean ends) {
    var job = ARun.in("Running");
    if (ofRun != null) {
      job.getMetadata().setAnnotations(Map.of(ObjectAnnotations.RESTARTED_AT, ofRun));
    }
    var agent = scheduled("%s, restartedAt: '%s'".formatted(HOURLY, restartedAt)).with(job);

    assertThat(actions(agent).contains(new AgentAction.EndRun(job))).isEqualTo(ends);
  }

  @Test
  void oneEpisodeLastsFromASkipThroughARestartUntilARunSucceedsInTime() {
    var old = run("Complete", "06:00:00", "06:00:10");
    var skipping = status(scheduled(HOURLY).with(old).with(ARun.in("Running")));
    var since = failing(skipping).orElseThrow().getLastTransitionTime();

    var restarted = status(scheduled(RESTARTED).with(skipping).with(old).with(ARun.in("Running")));
    assertThat(restarted.schedule().lastResult()).isEqualTo(RunResult.STOPPED);
    assertThat(ready(restarted).getMessage()).startsWith("Next run at").endsWith("was stopped.");
    assertThat(failing(restarted)).map(Condition::getLastTransitionTime).contains(since);

    var later = NOW.plusSeconds(6 * 3600);
    var slow = scheduled(RESTARTED).with(restarted).with(run("Complete", "12:00:01", "14:30:00"));
    assertThat(failing(status(slow, later))).map(Condition::getLastTransitionTime).contains(since);

    var quick = scheduled(RESTARTED).with(restarted).with(run("Complete", "12:00:01", "12:00:09"));
    assertThat(failing(status(quick, later))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"OOMKilled, true", "Error,"})
  void theStatusSaysWhetherTheLastRunRanOutOfMemory(String reason, Boolean expected) {
    var agent = scheduled(HOURLY);
    var pod = ARun.pod(agent.target("a"), 137, "");
    pod.getStatus().getContainerStatuses().getFirst().getState().getTerminated().setReason(reason);

    var status = status(agent.with(ARun.in("Failed")).with(pod));

    assertThat(status.schedule().outOfMemory()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"a, used more than", "earlier, ran out of memory with an earlier release"})
  void onlyARunOfThisReleaseIsSaidToHaveExceededItsMemoryLimit(String image, String words) {
    var agent = scheduled(HOURLY);
    var pod = ARun.pod(agent.target(image), 137, "");
    var end = pod.getStatus().getContainerStatuses().getFirst().getState().getTerminated();
    end.setReason("OOMKilled");

    assertThat(ready(status(agent.with(ARun.in("Failed")).with(pod))).getMessage()).contains(words);
  }

  @Test
  void aFailureLastsWhileTheNextRunIsActiveAndEndsWithTheSchedule() {
    var status =
        status(scheduled(HOURLY).with(ARun.in("Failed")).with(run("Running", "12:00:00", null)));

    assertThat(failing(status)).map(Condition::getReason).contains("RunFailed");
    assertThat(failing(status(AnAgent.asking("source: {image: a}").with(status)))).isEmpty();
  }

  @Test
  void whatHoldsUpARunOfAnEarlierReleaseIsNotSaidOfTheMendedOne() {
    var agent = scheduled(HOURLY);
    agent.with(ARun.in("Running")).with(ARun.waiting(agent.target("typo"), "ImagePullBackOff"));

    assertThat(ready(status(agent)).getReason()).isEqualTo("RunsSkipped");
  }

  @Test
  void aRunThatNeverStartedKeepsItsObstacleAndALaterOneDoesNotInheritIt() {
    var agent = scheduled(HOURLY).with(limited("Running", "11:00:00"));
    agent.with(ARun.waiting(agent.target("a"), "ImagePullBackOff"));
    var waiting = status(agent, NOW.minusSeconds(1));
    // Kubernetes deletes the pod before it marks the Job as failed.
    var ending = status(agent.with(waiting).withOnly());

    var ended = scheduled(HOURLY).with(ending).with(limited("Failed", "11:00:00"));
    var status = status(ended.with(status(ended)));

    assertThat(List.of(ready(status), failing(status).orElseThrow()))
        .allSatisfy(
            condition -> {
              assertThat(condition.getStatus()).isEqualTo("True");
              assertThat(condition.getReason()).isEqualTo("RunNotStarted");
              assertThat(condition.getMessage())
                  .contains("cannot be pulled")
                  .doesNotContain("schedule.timeout");
            });
    assertThat(ready(status(ended.with(limited("Failed", "12:00:00")))).getReason())
        .isEqualTo("RunTimedOut");
  }

  @ParameterizedTest
  @CsvSource({"3600,true", "3000,false"})
  void aRunThatTheNextOneReplacesIsAFailureUntilOneSucceeds(int goneAfter, boolean isReplaced) {
    var replace = "schedule: {cron: '@hourly', overlap: Replace}";
    var old = run("Complete", "11:00:00", "11:00:10");
    var hung = status(scheduled(replace).with(old).with(run("Running", "12:00:00", null)));
    var gone = status(scheduled(replace).with(old).with(hung), NOW.plusSeconds(goneAfter));
    var later = NOW.plusSeconds(3700);

    var next = scheduled(replace).with(old).with(gone).with(run("Running", "13:00:00", null));
    assertThat(failing(status(next, later)).map(Condition::getReason).orElse(null))
        .isEqualTo(isReplaced ? "RunReplaced" : null);

    var done = scheduled(replace).with(gone).with(run("Complete", "13:00:00", "13:00:10"));
    assertThat(failing(status(done, later))).isEmpty();
  }

  @Test
  void aRunThatTheHistoryLimitDeletedWasNotReplaced() {
    var replace = "schedule: {cron: '@hourly', overlap: Replace}";
    var active = status(scheduled(replace).with(run("Running", "12:00:00", null)));

    var later = scheduled(replace).with(active).with(run("Complete", "13:00:00", "13:00:10"));

    assertThat(failing(status(later, NOW.plusSeconds(3700)))).isEmpty();
  }

  private static Job limited(String condition, String begin) {
    var job =
        ARun.in(condition).edit().withNewSpec().withActiveDeadlineSeconds(3600L).endSpec().build();
    job.getMetadata().setCreationTimestamp("2026-03-01T%sZ".formatted(begin));
    job.getStatus().getConditions().getFirst().setReason("DeadlineExceeded");
    return job;
  }

  private static AnAgent scheduled(String fields) {
    var agent = AnAgent.asking("{source: {image: a}, %s}".formatted(fields));
    var target = agent.target("a");
    return agent.recorded(target).scheduled(target).with(status(agent));
  }

  private static Job run(String condition, String begin, String end) {
    var job = ARun.in(condition);
    job.getMetadata().setName("hello-" + begin);
    job.getMetadata().setCreationTimestamp("2026-03-01T%sZ".formatted(begin));
    job.getStatus().setCompletionTime(end == null ? null : "2026-03-01T%sZ".formatted(end));
    return job;
  }

  private static AgentStatus withoutDefaultTimeout(AgentStatus status) {
    var tree = Json.PLAIN.valueToTree(status);
    tree.withObject("/schedule").remove("defaultTimeout");
    return Json.PLAIN.convertValue(tree, AgentStatus.class);
  }

  private static Long limitSeconds(AnAgent agent) {
    return actions(agent).stream()
        .filter(AgentAction.ApplyChildren.class::isInstance)
        .flatMap(action -> ((AgentAction.ApplyChildren) action).with(List.of()).stream())
        .filter(CronJob.class::isInstance)
        .map(child -> ((CronJob) child).getSpec().getJobTemplate().getSpec())
        .findFirst()
        .orElseThrow()
        .getActiveDeadlineSeconds();
  }

  private static List<AgentAction> actions(AnAgent agent) {
    return AgentDecision.of(agent.observed(), NOW, AnAgent.RANDOM);
  }

  private static AgentStatus status(AnAgent agent) {
    return status(agent, NOW);
  }

  private static AgentStatus status(AnAgent agent, Instant now) {
    var observed = agent.observed();
    return AgentStatuses.of(observed, AgentPlan.decide(observed, now), null, now);
  }

  private static Condition ready(AgentStatus status) {
    return StatusConditions.find(status.conditions(), "Ready").orElseThrow();
  }

  private static Optional<Condition> failing(AgentStatus status) {
    return StatusConditions.find(status.conditions(), "RunsFailing");
  }
}
