package network.mandala.tenant.service.exec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import network.mandala.tenant.api.exec.ExecEvent;
import network.mandala.tenant.api.exec.ExecSession;
import network.mandala.tenant.api.exec.TerminalSize;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class SessionInputTest {

  @Test
  @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void theCallerFillsItsBufferAgainWhileAWriteIsOnItsWay() throws IOException {
    var taken = new StringBuilder();
    var mayTake = new CompletableFuture<Boolean>();
    var input =
        new SessionInput(new Session(text -> mayTake.join() && !taken.append(text).isEmpty()));
    var buffer = "one".getBytes(UTF_8);

    input.write(buffer);
    buffer[0] = 'O';
    mayTake.complete(true);
    input.write(buffer, 0, 2);
    input.flush();

    assertThat(taken).hasToString("oneOn");
  }

  @Test
  void theEndOfTheCommandShowsAtTheNextWriteAndFlush() throws IOException {
    var input = new SessionInput(new Session(_ -> false));

    input.write('a');

    assertThatThrownBy(() -> input.write('b')).isInstanceOf(ClosedChannelException.class);
    assertThatThrownBy(input::flush).isInstanceOf(ClosedChannelException.class);
  }

  @Test
  void aFailedWriteKeepsItsOwnMessage() throws IOException {
    var failure = new IllegalStateException("the pod is gone");
    var input =
        new SessionInput(
            new Session(
                _ -> {
                  throw failure;
                }));

    input.write('a');

    assertThatThrownBy(input::flush).isSameAs(failure);
  }

  private record Session(Predicate<String> takes) implements ExecSession {
    @Override
    public boolean write(byte[] bytes, int length) {
      return takes.test(new String(bytes, 0, length, UTF_8));
    }

    @Override
    public Optional<ExecEvent> next(Duration patience) {
      return Optional.empty();
    }

    @Override
    public void endInput() {}

    @Override
    public void resize(TerminalSize size) {}

    @Override
    public void close() {}
  }
}
