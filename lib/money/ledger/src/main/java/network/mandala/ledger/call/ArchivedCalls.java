package network.mandala.ledger.call;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import network.mandala.accounting.receipt.CallReceipt;

/** The content of an archive of calls: ID, signature, key and signed body on a line, in gzip. */
final class ArchivedCalls {
  private ArchivedCalls() {}

  static byte[] compress(List<RecordedCall> calls) {
    var bytes = new ByteArrayOutputStream();
    try (var gzip = new GZIPOutputStream(bytes)) {
      for (var call : calls) {
        var receipt = call.receipt();
        var line =
            "%d %s %s %s\n"
                .formatted(
                    call.id(), receipt.signature(), receipt.publicKey(), receipt.body().json());
        gzip.write(line.getBytes(StandardCharsets.UTF_8));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  /**
   * @throws IllegalArgumentException if these are not bytes of {@link #compress}
   */
  static List<RecordedCall> decompress(byte[] bytes) {
    try (var gzip = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
      return new String(gzip.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .map(line -> line.split(" ", 4))
          .map(
              parts ->
                  new RecordedCall(
                      Long.parseLong(parts[0]), CallReceipt.of(parts[3], parts[1], parts[2])))
          .toList();
    } catch (IOException | IndexOutOfBoundsException e) {
      throw new IllegalArgumentException(
          "an archive of calls is damaged: compare it with a backup", e);
    }
  }
}
