package network.mandala.kubernetes.database;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The shell scripts of one engine. Their parameters are environment variables. The file {@code
 * common.sh} says what the files of an engine define.
 *
 * @param engine its name in an Agent's spec
 */
public record DatabaseScript(String engine) {

  /** Runs the server. Beside a new one it watches for the first use. */
  public String start() {
    return shared() + own("unused") + text("unused.sh") + own("start");
  }

  /** Succeeds if the server accepts the Secret's password. It shares nothing with the others. */
  public String probe() {
    return own("probe");
  }

  /** Makes a backup on the volume of backups. */
  public String backup() {
    return shared() + text("copies.sh") + text("backup.sh");
  }

  /** Loads a backup, or the dump of an import, into the running server. */
  public String restore() {
    return shared() + load() + text("copies.sh") + text("restore.sh");
  }

  /** Deletes a backup from the volume. */
  public String deleteBackup() {
    return text("common.sh") + text("copies.sh") + text("delete.sh");
  }

  /** What a tenant runs in a one-off pod. */
  public String tools() {
    return shared() + own("tools") + text("copies.sh") + text("tools.sh");
  }

  /**
   * Prints a compressed dump for an installation's backup, and fails unless it is whole. It is the
   * way back from an upgrade, so earlier releases can load it too.
   *
   * @param dataVolume where the pod has mounted the server's volume
   */
  public String dump(String dataVolume) {
    return shared()
        + "data_volume="
        + dataVolume
        + "\nfor_installation=1\nmake_work /tmp\ncompressed_dump\n";
  }

  /** Imports the dump of an installation's backup, if the volume has one. */
  public String importDump() {
    return shared() + (engine.equals("postgres") ? load() : "") + own("import");
  }

  /** PostgreSQL's load has parts in Perl and SQL, which it writes into its working folder. */
  private String load() {
    if (!engine.equals("postgres")) {
      return own("restore");
    }
    return Stream.of("statements.pl", "load.pl", "adapt.sql", "roles.sql", "swap.sql")
            .map(part -> "postgres-" + part)
            .map(name -> "cat >" + name + " <<'END_OF_FILE'\n" + text(name) + "END_OF_FILE\n")
            .collect(Collectors.joining("", "write_load_files() {\n", "}\n"))
        + own("restore");
  }

  /** MySQL's dump and load pass their SQL through a program in awk. */
  private String shared() {
    var rewrite = engine.equals("mysql") ? "\n" + own("tokenizer") + "\n" + own("rules") : "";
    return text("common.sh") + text(engine + ".sh") + rewrite;
  }

  private String own(String job) {
    return text(engine + "-" + job + ".sh");
  }

  private static String text(String name) {
    try (var in = DatabaseScript.class.getResourceAsStream(name)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
