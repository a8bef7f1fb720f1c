package network.mandala.activator;

import io.nayuki.qrcodegen.QrCode;

/** Draws a QR code as inline SVG, black on white whatever the page's colors are. */
final class QrCodeSvg {
  private static final int QUIET_ZONE = 4;

  private QrCodeSvg() {}

  static String of(String text) {
    var code = QrCode.encodeText(text, QrCode.Ecc.MEDIUM);
    var modules = new StringBuilder();
    for (int y = 0; y < code.size; y++) {
      for (int x = 0; x < code.size; x++) {
        if (code.getModule(x, y)) {
          modules
              .append('M')
              .append(x + QUIET_ZONE)
              .append(' ')
              .append(y + QUIET_ZONE)
              .append("h1v1h-1z");
        }
      }
    }
    return """
        <svg role="img" aria-label="QR code of the address" width="240" height="240" viewBox="0 0 %1$d %1$d" shape-rendering="crispEdges">\
        <rect width="%1$d" height="%1$d" fill="#fff"/><path fill="#000" d="%2$s"/></svg>\
        """
        .formatted(code.size + 2 * QUIET_ZONE, modules);
  }
}
