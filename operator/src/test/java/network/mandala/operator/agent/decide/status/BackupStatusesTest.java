package network.mandala.operator.agent.decide.status;

import static network.mandala.operator.agent.AnAgent.NOW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import network.mandala.agent.application.ExportSchedule;
import network.mandala.crds.agent.AgentStatus;
import network.mandala.crds.agent.BackupOwner;
import network.mandala.crds.agent.BackupState;
import network.mandala.crds.agent.BackupStatus;
import network.mandala.crds.condition.StatusConditions;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.kubernetes.tenant.ConditionMessage;
import network.mandala.operator.agent.AnAgent;
import network.mandala.operator.agent.decide.database.AgentDatabases;
import network.mandala.operator.agent.decide.database.DatabaseTurn;
import network.mandala.operator.agent.decide.plan.AgentPlan;
import network.mandala.operator.database.DatabaseObjects;
import network.mandala.operator.reconcile.Labels;
import org.junit.jupiter.api.Test;

/** Each agent has a Redis. It is noon, and the provider allows its copies an age of 30 hours. */
class BackupStatusesTest {
  private static final String HOURLY = "{backup: {schedule: '@hourly'}}";
  private static final String JOB = "hello-redis-copy-1";
  private static final String LABELS =
      "%s: %s, %s: redis"
          .formatted(LabelKeys.COMPONENT, Labels.COMPONENT_DATABASE_JOB, LabelKeys.DATABASE);

  private final Map<String, String> claimAnnotations = new HashMap<>();

  @Test
  void theOutputOfAFailedBackupIsALogAfterTheWordsAboutAllOverdueBackups() {
    var first = status(agent(HOURLY, 1), NOW);
    var failed = agent(HOURLY, 1).with(first).with(failedJob()).with(ended(3, "no room\\nrow 7"));

    var message =
        ConditionMessage.parse(overdue(status(failed, hours(31))).orElseThrow().getMessage());

    assertThat(message.cause())
        .contains("no room.", "The provider's backup")
        .doesNotContain("row 7");
    assertThat(message.log()).isEqualTo("row 7");
  }

  @Test
  void aBackupThatIsFourHoursLateIsOverdueWithoutAKnownCauseUntilTheNextOne() {
    var first = status(agent(HOURLY, 1), NOW);

    assertThat(overdue(status(agent(HOURLY, 1).with(first), hours(5)))).isEmpty();
    var late = status(agent(HOURLY, 1).with(first), hours(6));
    assertThat(overdue(late).orElseThrow().getReason()).isEqualTo("ScheduledBackupMissing");
    assertThat(overdue(late).orElseThrow().getMessage()).contains("database backup hello redis");

    var mended = status(agent(HOURLY, 1).with(late).with(made("20260301T180000Z")), hours(6));
    assertThat(overdue(mended)).isEmpty();
    assertThat(of(BackupOwner.TENANT, mended).newestAt()).isEqualTo("2026-03-01T18:00:00Z");
  }

  @Test
  void aBackupThatHasFailedForGoodIsOverdueAtOnceAndOneThatIsRetriedIsNot() {
    var pod = ended(3, "the volume of backups has no room");

    var retried = status(agent(HOURLY, 1).with(pod).with(job("{failed: 1}")), NOW);
    var over = status(agent(HOURLY, 1).with(pod).with(failedJob()), NOW);
    var after = agent(HOURLY, 1).with(over).with(failedJob()).with(made("20260301T121000Z"));

    assertThat(overdue(retried)).isEmpty();
    assertThat(overdue(over).orElseThrow().getMessage()).contains("has no room");
    assertThat(overdue(status(after, hours(1)))).isEmpty();
  }

  @Test
  void aFailureLastsWhileTheNextRunHasDumpedButNotUploaded() {
    var next = job("{}");
    next.getMetadata().setName("hello-redis-copy-2");
    next.getMetadata().setUid("next");
    next.getMetadata().setCreationTimestamp(hours(1).toString());
    var agent = agent(HOURLY, 1).with(failedJob()).with(next).with(made("20260301T130100Z"));

    assertThat(overdue(status(agent, hours(2)))).isPresent();
  }

  @Test
  void aBackupThatIsDatedInTheFutureHidesNoFailure() {
    var agent = agent(HOURLY, 1).with(failedJob()).with(made("20990101T000000Z"));

    assertThat(overdue(status(agent, NOW))).isPresent();
  }

  @Test
  void aScheduledRunThatHasDeletedBackupsSaysSo() {
    var agent =
        agent(HOURLY, 1)
            .with(job("{conditions: [{type: Complete, status: 'True'}]}"))
            .with(ended(0, "done 20260301T120000Z\\nnote: deleted 2"));

    assertThat(of(BackupOwner.TENANT, status(agent, NOW)).message()).isEqualTo("deleted 2");
  }

  @Test
  void aJobThatCannotStartGivesWayAndItsCauseOutlastsIt() {
    var job = job("{}");
    var unscheduled =
        "{phase: Pending, conditions: [{type: PodScheduled, status: 'False', message: no node is free}]}";
    var stuck = agent(HOURLY, 1).with(job).with(pod(unscheduled));
    var databases = stuck.observed().databases();
    var turn =
        new DatabaseTurn(databases, AgentDatabases.named(databases, false).getFirst(), false);

    assertThat(turn.jobsToStop(NOW.plusSeconds(60))).isEmpty();
    assertThat(overdue(status(stuck, NOW.plusSeconds(60)))).isEmpty();
    assertThat(turn.jobsToStop(hours(1))).containsExactly(job);

    var given = status(stuck, hours(1));
    var later = status(agent(HOURLY, 1).with(given), hours(2));
    assertThat(overdue(later).orElseThrow().getMessage()).contains("no node is free");
  }

  @Test
  void aScheduleOwesNothingForTheTimeWhenTheDatabaseWasStopped() {
    var running = status(agent(HOURLY, 1).with(made("20260301T120000Z")), NOW);
    var stopped = status(agent(HOURLY, 0).with(running), hours(20));
    var resumed = status(agent(HOURLY, 1).with(stopped), hours(21));

    assertThat(of(BackupOwner.TENANT, stopped).state()).isEqualTo(BackupState.UNSCHEDULED);
    assertThat(of(BackupOwner.TENANT, resumed).state()).isEqualTo(BackupState.SCHEDULED);
  }

  @Test
  void aBackupThatIsDatedInTheFutureHidesNoMissingOne() {
    var first = status(agent(HOURLY, 1).with(made("20990101T000000Z")), NOW);

    assertThat(overdue(status(agent(HOURLY, 1).with(first), hours(6)))).isPresent();
  }

  @Test
  void dataWithoutAScheduleSaysThatItHasNoBackupAndRaisesNoAlarm() {
    var status = status(agent("{}", 1).with(status(agent("{}", 1), NOW)), hours(29));

    assertThat(overdue(status)).isEmpty();
    assertThat(of(BackupOwner.TENANT, status).state()).isEqualTo(BackupState.UNSCHEDULED);
    assertThat(of(BackupOwner.TENANT, status).newestAt()).isNull();
  }

  @Test
  void theProvidersCopyIsOverdueByItsAgeAndNotByItsProblem() {
    var first = status(agent("{}", 1), NOW);
    claimAnnotations.put(ObjectAnnotations.BACKED_UP_AT, hours(10).toString());
    claimAnnotations.put(ObjectAnnotations.BACKUP_PROBLEM, "was not copied: it took too long");

    var fresh = status(agent("{}", 1).with(first), hours(40));
    var old = status(agent("{}", 1).with(fresh), hours(41));

    assertThat(overdue(fresh)).isEmpty();
    assertThat(of(BackupOwner.PROVIDER, fresh).message()).contains("it took too long");
    assertThat(overdue(old).orElseThrow().getReason()).isEqualTo("ProviderBackupMissing");
    assertThat(overdue(old).orElseThrow().getMessage())
        .contains(hours(10).toString(), "it took too long", "database export");
    // Clients of earlier releases never end a push while any condition is False.
    assertThat(overdue(old).orElseThrow().getStatus()).isEqualTo("True");
  }

  private AnAgent agent(String redis, int servers) {
    var agent = AnAgent.asking("{source: {image: a}, databases: {redis: %s}}".formatted(redis));
    var input = AgentDatabases.named(agent.observed().databases(), servers == 0).getFirst();
    for (var object : DatabaseObjects.desired(input, AnAgent.RANDOM)) {
      if (object instanceof StatefulSet server) {
        agent.with(
            server
                .edit()
                .withNewStatus()
                .withReplicas(servers)
                .withReadyReplicas(servers)
                .withUpdatedReplicas(servers)
                .endStatus()
                .build());
      } else if (object instanceof PersistentVolumeClaim claim) {
        agent.with(
            claim.edit().editMetadata().addToAnnotations(claimAnnotations).endMetadata().build());
      }
    }
    return agent;
  }

  private static Job failedJob() {
    return job(
        "{conditions: [{type: Failed, status: 'True', lastTransitionTime: '%s'}]}".formatted(NOW));
  }

  private static Job job(String status) {
    return Serialization.unmarshal(
        """
        metadata: {name: %s, uid: job, creationTimestamp: '%s', labels: {%s}}
        spec: {template: {spec: {containers: []}}}
        status: %s
        """
            .formatted(JOB, NOW, LABELS, status),
        Job.class);
  }

  private static Pod made(String backup) {
    return ended(0, "done %1$s\\ncopy %1$s 1".formatted(backup));
  }

  private static Pod ended(int exitCode, String message) {
    return pod(
        "{containerStatuses: [{state: {terminated: {exitCode: %d, finishedAt: '%s', message: \"%s\"}}}]}"
            .formatted(exitCode, NOW, message));
  }

  private static Pod pod(String status) {
    return Serialization.unmarshal(
        """
        metadata: {name: pod, ownerReferences: [{uid: job}], labels: {%s, batch.kubernetes.io/job-name: %s}}
        status: %s
        """
            .formatted(LABELS, JOB, status),
        Pod.class);
  }

  @Test
  void exportsShowTheNewestAndTheLastFailureAndAreOverdueByTheirAge() {
    var good =
        new ExportSchedule("id", "https://s3.example.com/b", 2, 7, 0, null, null).succeeded(NOW);
    var first = status(exporting("false", good), NOW);
    var failed = good.failed("the bucket is full", hours(2));

    assertThat(first.backups())
        .extracting(BackupStatus::name, BackupStatus::newestAt, BackupStatus::state)
        .containsExactly(tuple("export", NOW.toString(), BackupState.SCHEDULED));
    var soon = status(exporting("false", failed).with(first), hours(6));
    assertThat(soon.backups().getFirst().message()).contains("the bucket is full");
    assertThat(overdue(soon)).isEmpty();
    var late = status(exporting("false", failed).with(first), hours(7));
    assertThat(overdue(late).orElseThrow().getMessage())
        .contains(NOW.toString(), "the bucket is full", "schedule-export hello");
    assertThat(overdue(status(exporting("true", failed).with(late), hours(8)))).isEmpty();
  }

  private static AnAgent exporting(String suspend, ExportSchedule schedule) {
    return AnAgent.asking("{source: {image: a}, suspend: %s}".formatted(suspend))
        .annotated(ResourceAnnotations.EXPORT_SCHEDULE, schedule.annotation());
  }

  private static Instant hours(int later) {
    return NOW.plus(Duration.ofHours(later));
  }

  private static AgentStatus status(AnAgent agent, Instant now) {
    return AgentStatuses.of(agent.observed(), AgentPlan.decide(agent.observed(), now), null, now);
  }

  private static Optional<Condition> overdue(AgentStatus status) {
    return StatusConditions.find(status.conditions(), "BackupOverdue");
  }

  private static BackupStatus of(BackupOwner owner, AgentStatus status) {
    return status.backups().stream().filter(it -> it.owner() == owner).findFirst().orElseThrow();
  }
}
