package network.mandala.identity.spore;

import java.nio.ByteBuffer;

/** What kind of file the binary of a spore is, by its first bytes. */
public final class BinaryFormat {
  /** So many bytes are looked at. */
  public static final int MAGIC_BYTES = Integer.BYTES;

  /** What to do about a binary that is no ELF file. */
  public static final String REMEDY =
      "Compile it for Linux (in Go: GOOS=linux CGO_ENABLED=0 go build)";

  private static final int ELF = 0x7f454c46;

  private BinaryFormat() {}

  public static boolean isElf(byte[] head) {
    return head.length >= MAGIC_BYTES && ByteBuffer.wrap(head).getInt() == ELF;
  }

  public static boolean isScript(byte[] head) {
    return head.length >= 2 && head[0] == '#' && head[1] == '!';
  }

  /** Of what is no ELF file, in words that follow "it is". */
  public static String describe(byte[] head) {
    if (isScript(head)) {
      return "a script";
    }
    if (head.length >= 2 && head[0] == 'M' && head[1] == 'Z') {
      return "a Windows program";
    }
    if (head.length >= MAGIC_BYTES) {
      return switch (ByteBuffer.wrap(head).getInt()) {
        case 0xcffaedfe, 0xcefaedfe, 0xfeedfacf, 0xfeedface -> "a macOS program";
        case 0xcafebabe -> "a macOS program, or a Java class";
        case 0x504b0304 -> "a ZIP, or a Java archive";
        case 0x0061736d -> "WebAssembly";
        default -> "something else";
      };
    }
    return "too short";
  }
}
