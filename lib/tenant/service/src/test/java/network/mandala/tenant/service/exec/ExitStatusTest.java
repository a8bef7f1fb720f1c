package network.mandala.tenant.service.exec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import network.mandala.tenant.api.exec.ExecEvent;
import org.junit.jupiter.api.Test;

class ExitStatusTest {
  @Test
  void successIsExitCodeZero() {
    assertThat(ExitStatus.read(bytes("{'status': 'Success'}"))).isEqualTo(new ExecEvent.Ended(0));
  }

  @Test
  void theExitCodeIsTheCommands() {
    var status =
        "{'status': 'Failure', 'reason': 'NonZeroExitCode', 'message': 'exit code 7',"
            + " 'details': {'causes': [{'reason': 'ExitCode', 'message': '7'}]}}";

    assertThat(ExitStatus.read(bytes(status))).isEqualTo(new ExecEvent.Ended(7));
  }

  @Test
  void aProgramThatIsNotThereIsExitCode127() {
    assertThat(
            failure("OCI runtime exec failed: exec: \\\"a\\\": executable file not found in $PATH"))
        .isInstanceOf(ExecEvent.NotStarted.class)
        .extracting(ExecEvent.Last::exitCode)
        .isEqualTo(127);
  }

  @Test
  void aProgramThatCannotBeStartedIsExitCode126() {
    assertThat(failure("OCI runtime exec failed: exec: permission denied").exitCode())
        .isEqualTo(126);
  }

  @Test
  void whatElseFailsIsNoEndOfTheCommand() {
    assertThat(failure("container not running"))
        .isEqualTo(new ExecEvent.Lost("container not running"));
  }

  private static ExecEvent.Last failure(String message) {
    return ExitStatus.read(
        bytes("{'status': 'Failure', 'reason': 'InternalError', 'message': '" + message + "'}"));
  }

  private static byte[] bytes(String json) {
    return json.replace('\'', '"').getBytes(UTF_8);
  }
}
