package network.mandala.cli.ledger;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.regex.Pattern;
import network.mandala.accounting.receipt.CallReceipt;
import network.mandala.identity.PublicKey;
import network.mandala.terminal.Failure;

/** What the receipts of calls in a file prove. A receipt that is repeated counts once. */
record CallVerification(long calls, long paidSatoshis, long earnedSatoshis) {
  private static final long MAX_BYTES = 64 << 20;

  /** What may stand before a receipt: a byte order mark, and the name of its header. */
  private static final Pattern BEFORE =
      Pattern.compile("(?i)^\uFEFF?\\s*((x-bsv-)?mandala-receipt:)?");

  /** Of a file with a receipt on each line, as JSON or as the header of an answer. */
  static CallVerification of(Path file, List<PublicKey> keys) {
    var lines = read(file);
    var seen = new HashSet<String>();
    long paid = 0;
    long earned = 0;
    for (int i = 0; i < lines.size(); i++) {
      var text = BEFORE.matcher(lines.get(i)).replaceFirst("").strip();
      if (!text.isEmpty()) {
        var body = verified(text, keys, "line %d of %s".formatted(i + 1, file)).body();
        if (seen.add(body.callId())) {
          paid += body.satoshis();
          earned += body.earnedSatoshis();
        }
      }
    }
    if (seen.isEmpty()) {
      throw new Failure(file + " has no receipts");
    }
    return new CallVerification(seen.size(), paid, earned);
  }

  String text() {
    return """
        %d receipt(s) of calls are valid: their prices add up to %d sat, of which %d sat are for agents
        A receipt is signed before its charge. 'mandala call list' shows which calls were charged."""
        .formatted(calls, paidSatoshis, earnedSatoshis);
  }

  private static CallReceipt verified(String text, List<PublicKey> keys, String where) {
    CallReceipt receipt;
    try {
      receipt = CallReceipt.parse(text);
    } catch (IllegalArgumentException e) {
      throw new Failure(where + " is not the receipt of a call: " + e.getMessage(), e);
    }
    if (!receipt.isSignedBy(keys)) {
      throw new Failure(where + " was changed, or is not signed by the provider's key");
    }
    return receipt;
  }

  private static List<String> read(Path file) {
    try {
      if (Files.size(file) > MAX_BYTES) {
        throw new Failure(file + " has more than 64 MiB: split it at a line");
      }
      return Files.readAllLines(file);
    } catch (NoSuchFileException e) {
      throw new Failure("there is no file " + file, e);
    } catch (CharacterCodingException e) {
      throw new Failure(file + " is not UTF-8", e);
    } catch (IOException e) {
      throw new Failure("cannot read " + file + ": " + e.getMessage(), e);
    }
  }
}
