package network.mandala.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mandala.cli.connection.DefaultProject;

/** A command line that was run in this process. */
public record CommandRun(int exitCode, String out, String err) {
  /** Words are separated by spaces; an empty default project means none. */
  public static CommandRun of(String defaultProject, String words, String... more) {
    return of(defaultProject, Stream.concat(Stream.of(words.split(" ")), Stream.of(more)).toList());
  }

  public static CommandRun of(String defaultProject, List<String> words) {
    var arguments = words.toArray(String[]::new);
    var out = new StringWriter();
    var err = new StringWriter();
    int exitCode =
        Main.commandLine(arguments)
            .setDefaultValueProvider(new DefaultProject(Map.of("MANDALA_PROJECT", defaultProject)))
            .setOut(new PrintWriter(out))
            .setErr(new PrintWriter(err))
            .execute(arguments);
    return new CommandRun(exitCode, out.toString(), err.toString());
  }

  public String ok() {
    assertThat(exitCode).as(err).isZero();
    return out.strip();
  }

  public String failed() {
    assertThat(exitCode).as(out + err).isOne();
    return err;
  }
}
