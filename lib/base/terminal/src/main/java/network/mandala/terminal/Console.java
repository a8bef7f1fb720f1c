package network.mandala.terminal;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import network.mandala.text.PlainText;

/**
 * Progress goes to the error stream with the seconds since the start, the answer to the output
 * stream: so an answer can be piped. Safe for use by several threads: a line is written at once.
 */
public final class Console {
  /** Made at first use: text needs none, and finding the modules reads every jar. */
  private static final class Mapper {
    static final ObjectMapper JSON = new ObjectMapper().findAndRegisterModules();
  }

  /** Only an answer in YAML loads this class. */
  private static final class Yaml {
    static final ObjectWriter WRITER =
        YAMLMapper.builder().enable(YAMLGenerator.Feature.LITERAL_BLOCK_STYLE).build().writer();
  }

  private static final Pattern SCRIPT_TIME = Pattern.compile("^\\[\\d\\d:\\d\\d:\\d\\d] ");

  private final PrintWriter out;
  private final PrintWriter err;
  private final OutputFormat format;
  private final InstantSource clock;
  private final Instant start;
  private final UnaryOperator<String> wording;

  public Console(PrintWriter out, PrintWriter err, OutputFormat format, InstantSource clock) {
    this(out, err, format, clock, clock.instant(), UnaryOperator.identity());
  }

  private Console(
      PrintWriter out,
      PrintWriter err,
      OutputFormat format,
      InstantSource clock,
      Instant start,
      UnaryOperator<String> wording) {
    this.out = out;
    this.err = err;
    this.format = format;
    this.clock = clock;
    this.start = start;
    this.wording = wording;
  }

  /** For work at a stranger's: progress begins with the label and has no control characters. */
  public Console labeled(String label) {
    return new Console(
        out, err, format, clock, start, line -> PlainText.lines(label + ": " + line));
  }

  /** One line about what happens now. */
  public void progress(String line) {
    err.println(
        "[" + seconds(Duration.between(start, clock.instant())) + "] " + wording.apply(line));
    err.flush();
  }

  /** A line of progress that a script wrote; its own time of day gives way to ours. */
  public void progressOfScript(String line) {
    progress(SCRIPT_TIME.matcher(line).replaceFirst(""));
  }

  /**
   * The answer of a command, in the format that was asked for; {@code text} may have several lines.
   */
  public void answer(Supplier<String> text, Object json) {
    out.println(
        switch (format) {
          case TEXT -> text.get();
          case JSON -> write(Mapper.JSON.writerWithDefaultPrettyPrinter(), json);
          case YAML -> toYaml(json);
        });
    out.flush();
  }

  /** One line of an answer that never ends, for example a log: as JSON, one document a line. */
  public void line(Supplier<String> text, Object json) {
    out.println(
        switch (format) {
          case TEXT -> text.get();
          case JSON -> write(Mapper.JSON.writer(), json);
          case YAML -> toYaml(json);
        });
    out.flush();
  }

  /** A piece of a text that is still being written; only people see it come. */
  public void piece(String text) {
    if (format == OutputFormat.TEXT) {
      out.print(text);
      out.flush();
    }
  }

  /** The answer whose text was shown in pieces. */
  public void answerOfPieces(Object json) {
    if (format != OutputFormat.TEXT) {
      answer(() -> "", json);
    }
  }

  private static String write(ObjectWriter writer, Object value) {
    try {
      return writer.writeValueAsString(value);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("an answer cannot be written: " + value.getClass(), e);
    }
  }

  private static String toYaml(Object value) {
    return write(Yaml.WRITER, Mapper.JSON.convertValue(value, Object.class))
        .replaceFirst("\n\\z", "");
  }

  private static String seconds(Duration elapsed) {
    return "%3d:%02d".formatted(elapsed.toMinutes(), elapsed.toSecondsPart());
  }
}
