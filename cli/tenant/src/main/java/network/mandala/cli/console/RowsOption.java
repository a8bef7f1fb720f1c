package network.mandala.cli.console;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.dataformat.csv.CsvMapper;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import network.mandala.terminal.Console;
import network.mandala.terminal.OutputFormat;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Spec.Target;

/** The option {@code --output} of commands that answer with rows: a spreadsheet may want them. */
public final class RowsOption {
  @Spec(Target.MIXEE)
  private CommandSpec command;

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FORMAT",
      defaultValue = "text",
      description = "Output format: ${COMPLETION-CANDIDATES} (default ${DEFAULT-VALUE}).")
  private Format format;

  /** How rows are written. */
  enum Format {
    /** For a person. */
    TEXT,
    /** One array. */
    JSON,
    /** One sequence. */
    YAML,
    /** RFC 4180, with a header. */
    CSV;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * Answers with them.
   *
   * @param type a record with its properties in order
   */
  public <T> void answer(Class<T> type, List<T> rows, Supplier<String> text) {
    answer(type, rows, text, rows);
  }

  /** The same, with another value than the rows as JSON and YAML. */
  public <T> void answer(Class<T> type, List<T> rows, Supplier<String> text, Object json) {
    var line = command.commandLine();
    switch (format) {
      case TEXT, JSON, YAML ->
          new Console(
                  line.getOut(),
                  line.getErr(),
                  OutputFormat.valueOf(format.name()),
                  Clock.systemUTC())
              .answer(text, json);
      case CSV -> {
        line.getOut().print(csv(type, rows));
        line.getOut().flush();
      }
    }
  }

  static <T> String csv(Class<T> type, List<T> rows) {
    var mapper = new CsvMapper();
    try {
      return mapper
          .writer(mapper.schemaFor(type).withHeader().withLineSeparator("\r\n"))
          .writeValueAsString(rows);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("rows cannot be written as CSV: " + type, e);
    }
  }
}
