package network.mandala.tenant.service.exec;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConfirmedOutputTest {
  private final ByteArrayOutputStream received = new ByteArrayOutputStream();
  private final ConfirmedOutput output = new ConfirmedOutput(received);

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 100_000})
  void aCommandLivesUntilItsWholeOutputIsConfirmed(int size) throws Exception {
    var process = start("head", "-c", String.valueOf(size), "/dev/zero");

    var piece = new byte[7];
    while (!output.isWhole()) {
      output.write(piece, 0, process.getInputStream().read(piece));
    }

    assertThat(received.toByteArray()).isEqualTo(new byte[size]);
    assertThat(process.isAlive()).isTrue();
    output.confirm(process.getOutputStream());
    process.getOutputStream().flush();
    assertThat(process.waitFor()).isZero();
  }

  @Test
  void aCommandThatFailsEndsAtOnceAndItsOutputIsNotWhole() throws Exception {
    var process = start("sh", "-c", "echo half; exit 3");

    process.getInputStream().transferTo(output);

    assertThat(process.waitFor()).isEqualTo(3);
    assertThat(output.isWhole()).isFalse();
  }

  private static Process start(String... words) throws IOException {
    return new ProcessBuilder(ConfirmedOutput.command(List.of(words))).start();
  }
}
