package network.mandala.cli.console;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;
import network.mandala.terminal.Console;
import network.mandala.terminal.OutputFormat;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The option {@code --output} of commands that list resources. */
public final class ListOption {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FORMAT",
      defaultValue = "text",
      description = "Output format: ${COMPLETION-CANDIDATES} (default ${DEFAULT-VALUE}).")
  private Format format;

  private enum Format {
    TEXT,
    WIDE,
    NAME,
    JSON,
    YAML;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public Console console() {
    var line = command.commandLine();
    var output =
        switch (format) {
          case TEXT, WIDE, NAME -> OutputFormat.TEXT;
          case JSON -> OutputFormat.JSON;
          case YAML -> OutputFormat.YAML;
        };
    return new Console(line.getOut(), line.getErr(), output, Clock.systemUTC());
  }

  /** Prints the items. The wide format adds the given columns and the time of creation. */
  public <T extends HasMetadata> void answer(
      List<T> items, BiFunction<List<T>, Table.Column[], String> table, Table.Column... wide) {
    var console = console();
    if (format == Format.NAME) {
      items.forEach(item -> console.line(item.getMetadata()::getName, item));
      return;
    }
    var columns = new ArrayList<Table.Column>();
    if (format == Format.WIDE) {
      columns.addAll(List.of(wide));
      columns.add(
          Table.Column.of("CREATED", items, item -> item.getMetadata().getCreationTimestamp()));
    }
    console.answer(() -> table.apply(items, columns.toArray(Table.Column[]::new)), items);
  }
}
