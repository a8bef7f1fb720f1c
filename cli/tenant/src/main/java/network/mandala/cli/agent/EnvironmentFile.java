package network.mandala.cli.agent;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import network.mandala.terminal.Failure;
import network.mandala.text.Dotenv;

/** Variables from a dotenv file that a person names. */
public final class EnvironmentFile {
  private EnvironmentFile() {}

  public static Map<String, String> read(Path file) {
    try {
      return parse(text(Files.readAllBytes(file)), file.toString());
    } catch (CharacterCodingException e) {
      throw new Failure("the file " + file + " is not UTF-8 text", e);
    } catch (IOException e) {
      throw new Failure("cannot read the file with variables " + file, e);
    }
  }

  /** Editors of Windows write UTF-16, which begins with its mark. */
  private static String text(byte[] bytes) throws CharacterCodingException {
    Charset charset = StandardCharsets.UTF_8;
    if (bytes.length >= 2 && (bytes[0] & 0xff) + (bytes[1] & 0xff) == 0xff + 0xfe) {
      charset = StandardCharsets.UTF_16;
    }
    return charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
  }

  static Map<String, String> parse(String text, String name) {
    try {
      return Dotenv.parse(text, name);
    } catch (Dotenv.Unreadable e) {
      throw new Failure(e.getMessage(), e);
    }
  }
}
