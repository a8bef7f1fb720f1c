package network.mandala.cli.exec;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Clock;
import network.mandala.tenant.api.exec.ExecEvent;
import network.mandala.terminal.Console;
import network.mandala.terminal.OutputFormat;
import org.junit.jupiter.api.Test;

class ExecEndTest {
  @Test
  void aMissingProgramIsNamed() {
    var said = new StringWriter();
    var writer = new PrintWriter(said);
    var console = new Console(writer, writer, OutputFormat.TEXT, Clock.systemUTC());

    int exitCode = ExecEnd.exitCode("tool", new ExecEvent.NotStarted(127, "not found"), console);

    assertThat(exitCode).isEqualTo(127);
    assertThat(said.toString()).contains("the agent has no program tool");
  }
}
