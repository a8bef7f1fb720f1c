package network.mandala.cli.exec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import network.mandala.tenant.api.exec.ExecEvent;
import network.mandala.tenant.api.exec.ExecSession;
import network.mandala.tenant.api.exec.TerminalSize;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StreamCopierTest {
  @Test
  void inputGoesThereAndOutputAndErrorsComeBack() {
    var out = new ByteArrayOutputStream();
    var err = new ByteArrayOutputStream();
    var in = new ByteArrayInputStream("typed".getBytes(UTF_8));

    var end = new StreamCopier(in, new PrintStream(out), new PrintStream(err)).plain(new Echo());

    assertThat(end).isEqualTo(new ExecEvent.Ended(3));
    assertThat(out.toString(UTF_8)).isEqualTo("typed");
    assertThat(err.toString(UTF_8)).isEqualTo("end of input");
  }

  @ParameterizedTest
  @CsvSource({"24 80, 80, 24", "1 1, 1, 1"})
  void sttySaysRowsFirst(String said, int columns, int rows) {
    assertThat(LocalTerminal.parse(said)).contains(new TerminalSize(columns, rows));
  }

  @ParameterizedTest
  @CsvSource({"0 0", "24", "''", "a b"})
  void aSizeThatIsNotKnownIsNone(String said) {
    assertThat(LocalTerminal.parse(said)).isEmpty();
  }

  /** A command that writes what it reads, and ends with 3. */
  private static final class Echo implements ExecSession {
    private final BlockingQueue<ExecEvent> events = new LinkedBlockingQueue<>();

    @Override
    public Optional<ExecEvent> next(Duration timeout) throws InterruptedException {
      return Optional.ofNullable(events.poll(timeout.toMillis(), TimeUnit.MILLISECONDS));
    }

    @Override
    public boolean write(byte[] bytes, int length) {
      return events.add(new ExecEvent.Output(Arrays.copyOf(bytes, length)));
    }

    @Override
    public void endInput() {
      events.add(new ExecEvent.Errors("end of input".getBytes(UTF_8)));
      events.add(new ExecEvent.Ended(3));
    }

    @Override
    public void resize(TerminalSize size) {}

    @Override
    public void close() {}
  }
}
