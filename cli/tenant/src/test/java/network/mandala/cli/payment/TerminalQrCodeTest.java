package network.mandala.cli.payment;

import static org.assertj.core.api.Assertions.assertThat;

import io.nayuki.qrcodegen.QrCode;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Help.Ansi;

class TerminalQrCodeTest {
  private static final String URI = "bitcoin:1BgGZ9tcN4rm9KBzDn7KprQz87SZ26SAMH?sv";

  @Test
  void lightModulesAndTheMarginAreDrawn() {
    var code = QrCode.encodeText(URI, QrCode.Ecc.LOW);

    var lines = TerminalQrCode.of(URI, Ansi.OFF).lines().toList();

    for (int y = 0; y < code.size + 8; y++) {
      for (int x = 0; x < code.size + 8; x++) {
        char cell = lines.get(y / 2).charAt(x);
        boolean light = cell == '█' || cell == (y % 2 == 0 ? '▀' : '▄');
        assertThat(light).as("%d, %d", x, y).isEqualTo(!code.getModule(x - 4, y - 4));
      }
    }
  }

  @Test
  void onATerminalEachLineSetsBothColors() {
    assertThat(TerminalQrCode.of(URI, Ansi.ON).lines())
        .isNotEmpty()
        .allMatch(
            line -> line.startsWith("\u001b[38;5;231;48;5;16m") && line.endsWith("\u001b[0m"));
  }
}
