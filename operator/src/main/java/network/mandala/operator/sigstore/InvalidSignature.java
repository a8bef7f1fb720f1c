package network.mandala.operator.sigstore;

import java.io.Serial;

/** A Sigstore signature proves nothing about the file. The message is one short line. */
public final class InvalidSignature extends RuntimeException {
  @Serial private static final long serialVersionUID = 1L;

  /** The library's messages can quote the signature, which anybody may have written. */
  InvalidSignature(String why, Exception cause) {
    super("%.200s".formatted(why.lines().findFirst().orElse("")).replaceAll("[^ -~]", "?"), cause);
  }
}
