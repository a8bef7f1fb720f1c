package network.mandala.gateway.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import network.mandala.gateway.request.Nonces;
import network.mandala.identity.Sha256;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileNoncesTest {
  /** The last moment of a period. */
  private static final Instant NOW = Instant.parse("2026-03-01T12:09:59.999Z");

  @TempDir Path folder;

  @Test
  void aNonceOutlivesARestartUntilItsEnvelopeIsTooOld() throws IOException {
    try (var nonces = new FileNonces(folder, 10)) {
      assertThat(nonces.isFirst(call(1), NOW)).isTrue();
      assertThat(nonces.isFirst(call(1), NOW)).isFalse();
    }
    try (var nonces = new FileNonces(folder, 10)) {
      var lastValid = NOW.plus(Nonces.RETENTION);
      nonces.forgetAll(lastValid);
      assertThat(nonces.isFirst(call(1), lastValid)).isFalse();

      nonces.forgetAll(lastValid.plusMillis(1));
      assertThat(folder).isEmptyDirectory();
    }
  }

  @Test
  void aRecordThatWasCutShortSpoilsNoLaterOne() throws IOException {
    try (var nonces = new FileNonces(folder, 10)) {
      assertThat(nonces.isFirst(call(1), NOW)).isTrue();
    }
    try (var files = Files.list(folder)) {
      Files.write(files.findFirst().orElseThrow(), new byte[5], StandardOpenOption.APPEND);
    }
    try (var nonces = new FileNonces(folder, 10)) {
      assertThat(nonces.isFirst(call(2), NOW)).isTrue();
    }

    try (var nonces = new FileNonces(folder, 10)) {
      assertThat(nonces.isFirst(call(1), NOW)).isFalse();
      assertThat(nonces.isFirst(call(2), NOW)).isFalse();
    }
  }

  @Test
  void aFullPeriodRefusesRatherThanForgets() throws IOException {
    try (var nonces = new FileNonces(folder, 1)) {
      assertThat(nonces.isFirst(call(1), NOW)).isTrue();

      assertThatThrownBy(() -> nonces.isFirst(call(2), NOW)).hasMessage("rate-limited");
      assertThat(nonces.isFirst(call(2), NOW.plusMillis(1))).isTrue();
      assertThat(nonces.isFirst(call(1), NOW.plusMillis(1))).isFalse();
    }
  }

  private static byte[] call(int number) {
    return Sha256.of(new byte[] {(byte) number});
  }
}
