package network.mandala.cli.database;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import network.mandala.registry.artifact.FastGzip;

/** A dump as people have it: plain or in gzip, and SQL also as Windows saves it. */
final class DumpFile {
  private static final int BUFFER_BYTES = 64 << 10;
  private static final Map<String, String> OTHER_PACKERS =
      Map.of("504b0304", "zip", "28b52ffd", "zstd", "fd377a58", "xz", "425a6839", "bzip2");

  private DumpFile() {}

  /**
   * Writes it as gzip, whose checksum lets the receiver see a cut. SQL becomes UTF-8 without a byte
   * order mark.
   */
  static void send(InputStream file, OutputStream target) throws IOException {
    var in = new BufferedInputStream(file, BUFFER_BYTES);
    if (head(in).startsWith("1f8b")) {
      in = new BufferedInputStream(new GZIPInputStream(in, BUFFER_BYTES));
    }
    var head = head(in);
    if (head.isEmpty() || OTHER_PACKERS.containsKey(head)) {
      throw new IOException(
          head.isEmpty()
              ? "it is empty"
              : "it is packed with %s: unpack it first".formatted(OTHER_PACKERS.get(head)));
    }
    var out = new FastGzip(target);
    if (head.startsWith("fffe") || head.startsWith("feff")) {
      var text = new OutputStreamWriter(out, UTF_8);
      new InputStreamReader(in, StandardCharsets.UTF_16).transferTo(text);
      text.flush();
    } else {
      in.skipNBytes(head.startsWith("efbbbf") ? 3 : 0);
      in.transferTo(out);
    }
    out.finish();
  }

  private static String head(InputStream in) throws IOException {
    in.mark(4);
    var bytes = in.readNBytes(4);
    in.reset();
    return HexFormat.of().formatHex(bytes);
  }
}
