package network.mandala.tenant.service.exec;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SupervisedSessionTest {
  @ParameterizedTest
  @CsvSource({"exit 0, 0", "exit 3, 3", "kill -s KILL $$, 137"})
  void theShellReportsTheExitCodeAndThenTakesTheRestOfTheInput(String script, int exitCode)
      throws Exception {
    var shell = new ProcessBuilder(SupervisedSession.wrap(List.of("sh", "-c", script))).start();

    assertThat(shell.errorReader().readLine()).isEqualTo("\1mandala: exit code " + exitCode);
    try (var input = shell.getOutputStream()) {
      input.write(new byte[1 << 20]);
    }

    assertThat(shell.waitFor()).isEqualTo(exitCode);
    assertThat(shell.errorReader().readLine()).isNull();
  }
}
