package network.mandala.cli.agent;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mandala.cli.console.Failure;

/**
 * Variables from a file, as dotenv reads them: {@code NAME=VALUE}, with {@code export} in front or
 * without. A value in quotes may have several lines; between double quotes {@code \n} is a new
 * line. Without quotes, a {@code #} after a space begins a comment. Nothing else in a value is
 * replaced. A message never repeats a line: it may be a secret.
 */
public final class EnvironmentFile {
  private static final Pattern NAME =
      Pattern.compile("\\s*(?:export\\s+)?([A-Za-z_][A-Za-z0-9_]*)[ \\t]*=[ \\t]*");
  private static final Pattern EMPTY = Pattern.compile("[ \\t]*(?:#.*)?(?:\\R|$)");
  private static final Pattern QUOTED =
      Pattern.compile(
          "(?:\"([^\"\\\\]*+(?:\\\\[\\s\\S][^\"\\\\]*+)*+)\"|'([^']*+)'|`([^`]*+)`)[ \\t]*(?:#.*)?(?:\\R|$)");
  private static final Pattern PLAIN = Pattern.compile("(.*?)(?:[ \\t]+#.*)?[ \\t]*(?:\\R|$)");
  private static final Pattern ESCAPE = Pattern.compile("\\\\(.)");
  private static final char BYTE_ORDER_MARK = '\uFEFF';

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
    var variables = new TreeMap<String, String>();
    int at = !text.isEmpty() && text.charAt(0) == BYTE_ORDER_MARK ? 1 : 0;
    while (at < text.length()) {
      var empty = matcher(EMPTY, text, at);
      if (empty.lookingAt()) {
        at = empty.end();
        continue;
      }
      var variable = matcher(NAME, text, at);
      if (!variable.lookingAt()) {
        throw new Failure(
            "line %d of %s is not a variable: write NAME=VALUE, with a name of letters, digits and _"
                .formatted(text.substring(0, at).lines().count() + 1, name));
      }
      var value = value(text, variable.end());
      variables.put(variable.group(1), value.text());
      at = value.end();
    }
    return variables;
  }

  /**
   * @param end where the next line begins
   */
  private record Value(String text, int end) {}

  private static Value value(String text, int at) {
    var quoted = matcher(QUOTED, text, at);
    if (quoted.lookingAt()) {
      var value =
          quoted.group(1) != null
              ? ESCAPE.matcher(quoted.group(1)).replaceAll(EnvironmentFile::unescaped)
              : quoted.group(2) != null ? quoted.group(2) : quoted.group(3);
      return new Value(value, quoted.end());
    }
    var plain = matcher(PLAIN, text, at);
    if (!plain.lookingAt()) {
      throw new IllegalStateException("any line is a value");
    }
    return new Value(plain.group(1), plain.end());
  }

  private static String unescaped(MatchResult escape) {
    return Matcher.quoteReplacement(
        switch (escape.group(1)) {
          case "n" -> "\n";
          case "r" -> "\r";
          case "t" -> "\t";
          case "\"", "\\" -> escape.group(1);
          default -> escape.group();
        });
  }

  private static Matcher matcher(Pattern pattern, String text, int from) {
    return pattern.matcher(text).region(from, text.length()).useAnchoringBounds(false);
  }
}
