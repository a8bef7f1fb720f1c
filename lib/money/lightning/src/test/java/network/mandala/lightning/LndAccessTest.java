package network.mandala.lightning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LndAccessTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"\2\1\3lnd", "0201036c6e64", "\uFEFF020103\r\n6C6E64\r\n"})
  void aMacaroonIsBinaryOrHex(String content) throws IOException {
    assertThat(LndAccess.loadMacaroon(file(content))).isEqualToIgnoringCase("0201036c6e64");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "02010", "AgEDbG5k", "-----BEGIN CERTIFICATE-----"})
  void anythingElseIsRefused(String content) throws IOException {
    var file = file(content);

    assertThatThrownBy(() -> LndAccess.loadMacaroon(file))
        .hasMessageStartingWith(file + " is not a macaroon");
  }

  @Test
  void aLargeFileIsRefused() throws IOException {
    var file = file("02".repeat(20_000));

    assertThatThrownBy(() -> LndAccess.loadMacaroon(file)).hasMessageContaining("at most 16 KiB");
  }

  private Path file(String content) throws IOException {
    return Files.writeString(folder.resolve("invoice.macaroon"), content);
  }
}
