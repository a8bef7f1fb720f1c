package network.mandala.tenant.service.progress;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.type.TypeReference;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentReason;
import network.mandala.http.Json;
import network.mandala.kubernetes.tenant.ConditionMessage;
import network.mandala.tenant.api.Catalog;
import network.mandala.tenant.api.view.AgentProblem;
import network.mandala.tenant.api.view.Remedy;
import network.mandala.tenant.service.settings.SettingChange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AgentProblemsTest {

  private static final TypeReference<Map<String, String>> TEXTS = new TypeReference<>() {};
  private static final String CRASH =
      "{at: '2026-03-01T11:59:00Z', pod: p, release: r, reason: Exited, exitCode: 7}";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {}                   | Raise memory to 1 GiB    | 1Gi
          {memory: 2Gi}        | Raise memory to 4 GiB    | 4Gi
          {memoryLimit: 768Mi} | Raise memory to 1536 MiB | 1536Mi
          {memoryLimit: 1G}    | Raise memory to 1908 MiB | 1908Mi
          """)
  void lackOfMemoryDoublesTheLimit(String resources, String label, String value) {
    var problems = problems("resources: " + resources, "", failed("Ready", "OutOfMemory", ""));

    assertThat(problems)
        .extracting(AgentProblem::remedy)
        .containsExactly(
            new Remedy(
                Remedy.RAISE_MEMORY,
                label,
                "agent.set",
                Map.of("agent", "shop", "values", Map.of("resources.memoryLimit", value))));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          release: r1 | RolledOut      | OutOfMemory    | So. | Return to the newest release
          ""          | DatabasesReady | OutOfMemory    | So. | Show settings
          ""          | RolledOut      | OutOfMemory    | Frontend: it was killed. | Show settings
          ""          | RolledOut      | NodeError      | So. | Ask the provider
          ""          | RunsFailing    | RunsSkipped    | So. | Restart, which ends an active run
          ""          | Built          | BuildFailed    | So. | Show the build log
          ""          | RolledOut      | VolumeOverfull | Raise the size with 'mandala agent set shop storage.size=3Gi'. | Ask the provider
          """)
  void aProblemThatReadyRepeatsHasOneRemedy(
      String spec, String type, String reason, String message, String label) {
    assertThat(problems(spec, "", failed("Ready", reason, message), failed(type, reason, message)))
        .extracting(problem -> problem.remedy().label())
        .containsExactly(label);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          It is full. Use less. Hint: Raise spec.a with 'mandala agent set'. | It is full. Use less. |
          It is low. Hint: Run 'mandala a'. Hint: Or 'mandala b'. It resumes. | It is low. It resumes. |
          Hint: See 'mandala agent status a'.                             | The container keeps exiting.           |
          It ended. Hint: See 'mandala a'. Its last lines were:\\nHint: no | It ended.                             | Hint: no
          It failed; the last lines were:\\nrun mandala now                | It failed.                            | run mandala now
          """)
  void aMessageHasNeitherHintsNorTheLog(String written, String message, String log) {
    var problem = problems("", "", failed("Ready", "CrashLooping", written)).getFirst();

    assertThat(problem.message()).isEqualTo(message);
    assertThat(problem.log()).isEqualTo(log);
  }

  @ParameterizedTest
  @CsvSource({
    "True, Running, 1",
    "False, CrashLooping, 1",
    "Unknown, RollingOut, 0",
    "False, Suspended, 0"
  })
  void crashesAreOneProblemWhetherOrNotThePodIsReady(String status, String reason, int count) {
    var ready = "{type: Ready, status: '%s', reason: %s, message: So.}".formatted(status, reason);
    var crashing = "{type: Crashing, status: 'True', reason: CrashLooping}";

    assertThat(problems("", CRASH, ready, crashing))
        .hasSize(count)
        .allMatch(problem -> problem.crashes() == 1)
        .allMatch(problem -> problem.remedy().kind().equals(Remedy.SHOW_LOGS));
  }

  @ParameterizedTest
  @CsvSource({
    "r, BuildFailed, OutOfMemory BuildFailed",
    "r, RolloutTimedOut, OutOfMemory RolloutTimedOut",
    "other, RolloutTimedOut, RolloutTimedOut"
  })
  void aFailedDeploymentHidesNoCrashOfTheReleaseThatServes(
      String crashed, String reason, String reasons) {
    var crash =
        "{at: '2026-03-01T11:59:00Z', pod: p, release: %s, reason: OutOfMemory, exitCode: 137}";

    assertThat(problems("", crash.formatted(crashed), failed("Ready", reason, "So.")))
        .extracting(AgentProblem::reason)
        .containsExactly(reasons.split(" "));
  }

  @ParameterizedTest
  @CsvSource({"r, 1", "other, 0"})
  void besideAFrontendTheLabelOfTheServingPodsTellsWhichCrashesCount(String label, int count) {
    var agent =
        withStatus(
            "",
            "release: f, releaseLabel: %s, crashes: [%s], conditions: [{type: Ready, status: 'True', reason: Running}]"
                .formatted(label, CRASH));

    assertThat(AgentProblems.of(agent)).hasSize(count);
  }

  @ParameterizedTest
  @CsvSource({
    "'', ReleaseCommandFailed, true, Raise memory to 1 GiB",
    "'', ReleaseCommandFailed, null, Show logs",
    "'runOnce: true', RunFailed, true, Raise memory to 1 GiB",
    "'runOnce: true', RunFailed, null, Show logs",
    "'schedule: {cron: a}', RunFailed, true, Show logs"
  })
  void aCommandThatRanOutOfMemoryGetsMore(String spec, String reason, String flag, String label) {
    var status =
        "releaseCommands: [{release: r, state: Failed, outOfMemory: %s}], conditions: [%s]"
            .formatted(flag, failed("RolledOut", reason, "OOMKilled"));

    assertThat(AgentProblems.of(withStatus(spec, status)))
        .extracting(problem -> problem.remedy().label())
        .containsExactly(label);
  }

  @ParameterizedTest
  @CsvSource({"12, true, Raise memory to 1 GiB", "12, null, Show logs", "10, true, Show logs"})
  void aScheduledRunThatRanOutOfMemoryGetsMoreUnlessAReleaseHasFollowed(
      int hour, String flag, String label) {
    var status =
        """
        release: r, releases: [{id: r, createdAt: '2026-03-01T11:00:00Z'}], conditions: [%s], \
        schedule: {lastRunAt: '2026-03-01T%d:00:00Z', lastResult: Failed, outOfMemory: %s}"""
            .formatted(failed("RolledOut", "RunFailed", "OOMKilled"), hour, flag);

    assertThat(AgentProblems.of(withStatus("schedule: {cron: a}", status)))
        .extracting(problem -> problem.remedy().label())
        .containsExactly(label);
  }

  @Test
  void anOverfullVolumeIsRaisedToTheSizeInTheStatus() {
    var agent =
        withStatus(
            "",
            "neededSize: {field: databases.redis.size, gib: 3}, conditions: [%s]"
                .formatted(failed("Ready", "VolumeOverfull", "So.")));

    var remedy = AgentProblems.of(agent).getFirst().remedy();

    assertThat(remedy.label()).isEqualTo("Raise the volume to 3 GiB");
    assertThat(remedy.arguments()).containsEntry("values", Map.of("databases.redis.size", "3Gi"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          schedule: {cron: a}                   | 12 | Failed  | 2h
          schedule: {cron: a, timeout: 90s}     | 11 | Failed  | 180s
          schedule: {cron: a, timeout: 999998s} | 12 | Failed  | 999999s
          schedule: {cron: a, timeout: 2h}      | 10 | Failed  |
          schedule: {cron: a, timeout: 2h}      | 12 | Running |
          schedule: {cron: a}, release: r1      | 12 | Failed  |
          """)
  void aRunThatTimedOutDoublesTheLimitThatEndedIt(
      String spec, int hour, String result, String value) {
    var status =
        """
        release: r, releases: [{id: r, createdAt: '2026-03-01T11:00:00Z'}], \
        schedule: {lastRunAt: '2026-03-01T%d:00:00Z', lastResult: %s}, conditions: [%s]"""
            .formatted(hour, result, failed("RolledOut", "RunTimedOut", "So."));

    assertThat(
            AgentProblems.of(withStatus(spec, status))
                .getFirst()
                .remedy()
                .arguments()
                .get("values"))
        .isEqualTo(value == null ? null : Map.of("schedule.timeout", value));
  }

  @Test
  void aTimeLimitIsNotRaisedAgainWhileItsReleaseWaits() {
    var status =
        """
        release: r, releases: [{id: s, createdAt: '2026-03-01T13:00:00Z'}, \
        {id: r, createdAt: '2026-03-01T11:00:00Z'}], \
        schedule: {lastRunAt: '2026-03-01T12:00:00Z', lastResult: Failed}, conditions: [%s, %s]"""
            .formatted(
                failed("RolledOut", "RollingOut", "So."),
                failed("RunsFailing", "RunTimedOut", "So."));

    assertThat(AgentProblems.of(withStatus("schedule: {cron: a, timeout: 2h}", status)))
        .extracting(problem -> problem.remedy().label())
        .containsExactly("Show settings");
  }

  @Test
  void adviceThatIsAddedToAMessageStaysOutOfItsLog() {
    var message =
        ConditionMessage.withAdvice(
            "It ended. Its last lines were:\nno\n", "Fix it. Hint: Run it.");

    assertThat(ConditionMessage.parse(message))
        .isEqualTo(new ConditionMessage("It ended. Fix it.", "no"));
  }

  @Test
  void aChangeThatIsNotJudgedYetIsNotMendedTwice() {
    var agent = agent("", "", failed("Ready", "OutOfMemory", ""));
    agent.getMetadata().setGeneration(2L);

    assertThat(AgentProblems.of(agent)).isEmpty();
  }

  @Test
  void aRemedyThatIsAppliedAgainChangesNothing() {
    var remedy = problems("", "", failed("Ready", "OutOfMemory", "")).getFirst().remedy();
    var values = Json.PLAIN.convertValue(remedy.arguments().get("values"), TEXTS);

    var first = SettingChange.of(agent("", ""), values, Map.of(), Set.of());
    var mended = agent("resources: " + first.after().spec().get("resources"), "");
    var second = SettingChange.of(mended, values, Map.of(), Set.of());

    assertThat(first.paths()).containsExactly("resources.memoryLimit");
    assertThat(second.paths()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "True, Running, Raise memory to 1 GiB",
    "Unknown, RollingOut, Show settings",
    "False, Unschedulable, Show settings"
  })
  void memoryIsNotRaisedAgainForTheCrashesOfAReleaseThatIsBeingReplaced(
      String status, String reason, String label) {
    var crash = CRASH.replace("Exited", "OutOfMemory");
    var ready = "{type: Ready, status: '%s', reason: %s, message: So.}".formatted(status, reason);

    assertThat(problems("", crash, ready, failed("DomainsReady", "DomainUnverified", "So.")))
        .filteredOn(problem -> problem.crashes() > 0)
        .extracting(problem -> problem.remedy().label())
        .containsExactly(label);
  }

  @ParameterizedTest
  @CsvSource({"Overdue, Show databases", "Scheduled, Show settings"})
  void anOverdueExportAloneDoesNotLeadToTheDatabases(String ofDatabase, String label) {
    var agent =
        withStatus(
            "",
            "backups: [{name: redis, owner: Tenant, state: %s}, {name: export, owner: Tenant, state: Overdue}]"
                .formatted(ofDatabase));

    assertThat(new Remedies(agent).of(AgentReason.SCHEDULED_BACKUP_MISSING).label())
        .isEqualTo(label);
  }

  @Test
  void everyRemedyIsACallThatItsOperationTakes() {
    for (var reason : AgentReason.values()) {
      var remedy = new Remedies(agent("", "")).of(reason);
      if (!remedy.kind().equals(Remedy.ASK_PROVIDER)) {
        var endpoint = Catalog.get(remedy.operation());
        assertThat(endpoint.operation().forAssistants()).isTrue();
        assertThat(endpoint.readRequest(Json.PLAIN.valueToTree(remedy.arguments())))
            .containsAll(remedy.arguments().values());
      }
    }
  }

  private static String failed(String type, String reason, String message) {
    return "{type: %s, status: 'False', reason: %s, message: \"%s\"}"
        .formatted(type, reason, message);
  }

  private static List<AgentProblem> problems(String spec, String crashes, String... conditions) {
    return AgentProblems.of(agent(spec, crashes, conditions));
  }

  private static Agent agent(String spec, String crashes, String... conditions) {
    return withStatus(
        spec,
        "release: r, crashes: [%s], conditions: [%s]"
            .formatted(crashes, String.join(", ", conditions)));
  }

  private static Agent withStatus(String spec, String status) {
    return Serialization.unmarshal(
        """
        metadata: {name: shop, generation: 1}
        spec: {source: {image: a}, %s}
        status: {observedGeneration: 1, %s}
        """
            .formatted(spec, status),
        Agent.class);
  }
}
