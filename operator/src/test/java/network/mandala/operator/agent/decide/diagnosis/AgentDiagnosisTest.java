package network.mandala.operator.agent.decide.diagnosis;

import static network.mandala.operator.agent.AnAgent.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import network.mandala.crds.agent.AgentReason;
import network.mandala.operator.agent.APod;
import network.mandala.operator.agent.AnAgent;
import network.mandala.operator.agent.decide.release.Target;
import network.mandala.operator.reconcile.Problem;
import network.mandala.operator.reconcile.PullErrors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AgentDiagnosisTest {
  private static final String SPEC = "source: {image: 'ghcr.io/example/app:1'}";
  private static final Target TARGET = AnAgent.asking(SPEC).target("ghcr.io/example/app:1");

  @Test
  void aSlowKubeletIsNotTheTenantsToMend() {
    var slow =
        APod.of(TARGET)
            .waiting("CreateContainerConfigError", "failed to sync secret cache: timed out");

    var problem = diagnose(SPEC, slow).orElseThrow();

    assertThat(AgentReason.needsTenant(problem.reason().word())).isFalse();
    assertThat(problem.message()).contains("secret cache: timed out. It retries automatically.");
  }

  @Test
  void aPullWithoutThePullSecretIsNotTheTenantsToMend() {
    var message = PullErrors.anonymous("registry.example.org/demo/app:1");

    var problem = diagnose(SPEC, APod.of(TARGET).waiting("ErrImagePull", message)).orElseThrow();

    assertThat(AgentReason.needsTenant(problem.reason().word())).isFalse();
    assertThat(problem.message())
        .contains("registry (ErrImagePull)", "401 Unauthorized. It retries automatically.");
  }

  @Test
  void aCrashOfOnePodExplainsMoreThanTheNodeOfAnother() {
    var slow = APod.of(TARGET).waiting("ErrImagePull", "pull QPS exceeded");

    assertThat(diagnose(SPEC, slow, crashing()).map(Problem::reason))
        .contains(AgentReason.CRASH_LOOPING);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Usage of EmptyDir volume "tmp" exceeds the limit "1Gi". | DISK_LIMIT_EXCEEDED
          The node was low on resource: memory.                   | NODE_ERROR
          """)
  void anEvictionIsReportedWithItsCauseForOneMinute(String cause, AgentReason reason) {
    var problem =
        diagnose(SPEC, APod.of(TARGET).evicted(NOW.minusSeconds(59), cause)).orElseThrow();

    assertThat(problem.reason()).isEqualTo(reason);
    assertThat(problem.message()).startsWith("The pod was evicted: " + cause);
    assertThat(diagnose(SPEC, APod.of(TARGET).evicted(NOW.minusSeconds(60), cause))).isEmpty();
  }

  @Test
  void theWordsThatAnEvictionForTheDiskNamesAddAVolume() {
    var cause = "Usage of EmptyDir volume \"tmp\" exceeds the limit \"1Gi\".";
    var message = diagnose(SPEC, APod.of(TARGET).evicted(NOW, cause)).orElseThrow().message();
    assertThat(message).contains("'mandala agent set NAME storage={}'");

    var container = AnAgent.asking(SPEC).set("storage={}").container();

    assertThat(container.getVolumeMounts()).anyMatch(mount -> mount.getMountPath().equals("/data"));
  }

  @Test
  void onlyPodsOfTheLatestRestartExplainIt() {
    var restarted = SPEC + "\nrestartedAt: '%s'".formatted(NOW);

    assertThat(diagnose(restarted, crashing(), APod.of(TARGET).evicted(NOW, "Low."))).isEmpty();
    assertThat(diagnose(restarted, crashing().ofRestart(NOW.toString())).map(Problem::reason))
        .contains(AgentReason.CRASH_LOOPING);
  }

  private static APod crashing() {
    return APod.of(TARGET).waiting("CrashLoopBackOff", "").endedBefore(1, "Error", "boom", 2);
  }

  private static Optional<Problem> diagnose(String spec, APod... pods) {
    var agent = AnAgent.asking(spec);
    for (var pod : pods) {
      agent.with(pod.pod());
    }
    return AgentDiagnosis.of(agent.observed(), TARGET, NOW);
  }
}
