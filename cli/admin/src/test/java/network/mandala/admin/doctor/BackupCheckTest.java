package network.mandala.admin.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import network.mandala.admin.doctor.Probe.Exit;
import network.mandala.admin.doctor.Verdict.Passed;
import network.mandala.admin.doctor.Verdict.Pending;
import network.mandala.crds.agent.DatabaseRequest;
import network.mandala.crds.agent.DatabaseRequestState;
import network.mandala.tenant.api.request.Engine;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackupCheckTest {
  private static final BackupCheck CHECK = new BackupCheck(null, Engine.MYSQL, null);

  @ParameterizedTest
  @CsvSource({
    "0, marker marker-1, true",
    "0, marker-2, false",
    "0, marker-1 marker-2, false",
    "0, '', false",
    "1, marker-1, false"
  })
  void aRestoredDatabaseHoldsTheSavedMarkerAndNoOther(int code, String output, boolean passes) {
    assertThat(CHECK.holds(Marker.SAVED, new Exit(code, output, "")) instanceof Passed)
        .isEqualTo(passes);
  }

  @Test
  void aFailedTaskEndsTheCheckWithItsMessageAndAnEarlierRequestDoesNotCount() {
    var failed = new DatabaseRequest("t2", DatabaseRequestState.FAILED, "Connection refused");
    var earlier = new DatabaseRequest("t1", DatabaseRequestState.DONE, "20270101T000000Z");

    var verdict = (Pending) CHECK.done("backup", "t2", failed);

    assertThat(verdict.cause()).isEqualTo("The backup failed: Connection refused");
    assertThat(verdict.patience()).isZero();
    assertThat(CHECK.done("backup", "t2", earlier)).isInstanceOf(Pending.class);
  }
}
