package network.mandala.operator.agent.decide.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import network.mandala.crds.agent.AgentReason;
import network.mandala.operator.reconcile.Problem;
import org.junit.jupiter.api.Test;

/** Secrets in messages. */
class RedactionTest {

  @Test
  void valuesOfTheEnvironmentAreNotRepeated() {
    var redaction =
        Redaction.of(
            Map.of(
                "PASSWORD", "correct-horse",
                "LONGER", "correct-horse-battery",
                "KEY", "-----BEGIN-----\nMIIEvQ\n-----END-----",
                "PORT", "80"));

    var problem =
        redaction.apply(
            new Problem(
                AgentReason.CRASH_LOOPING,
                "login correct-horse-battery, correct-horse, MIIEvQ on 80"));

    assertThat(problem.message()).isEqualTo("login ***, ***, *** on 80");
  }
}
