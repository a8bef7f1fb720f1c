package network.mandala.cli.payment;

import io.nayuki.qrcodegen.QrCode;
import picocli.CommandLine.Help.Ansi;

/** Draws a QR code with two modules to a character. */
final class TerminalQrCode {
  /** The light margin that scanners need, in modules. */
  static final int QUIET_ZONE = 4;

  /** White on black from the fixed palette, which color themes do not change. */
  private static final String COLORS = "\u001b[38;5;231;48;5;16m";

  private static final String RESET = "\u001b[0m";

  /** By which halves are light: none, the upper, the lower, both. */
  private static final String BLOCKS = " ▀▄█";

  private TerminalQrCode() {}

  /** Without colors, it is right on a dark background and inverted on a light one. */
  static String of(String text, Ansi ansi) {
    var code = QrCode.encodeText(text, QrCode.Ecc.LOW);
    var drawn = new StringBuilder();
    for (int y = -QUIET_ZONE; y < code.size + QUIET_ZONE; y += 2) {
      drawn.append(ansi.enabled() ? COLORS : "");
      for (int x = -QUIET_ZONE; x < code.size + QUIET_ZONE; x++) {
        drawn.append(
            BLOCKS.charAt((code.getModule(x, y) ? 0 : 1) + (code.getModule(x, y + 1) ? 0 : 2)));
      }
      drawn.append(ansi.enabled() ? RESET : "").append('\n');
    }
    return drawn.toString();
  }
}
