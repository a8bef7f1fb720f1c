package network.mandala.admin.migrate;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.List;
import java.util.Locale;
import network.mandala.cli.console.Table;

/** What an import did with each project, or would do. */
record ImportReport(boolean dryRun, List<Line> projects) {
  /** What becomes of a project. */
  enum Result {
    IMPORT,
    /** An earlier run imported it. */
    SKIP,
    REFUSE;

    @JsonValue
    String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * @param project its ID, or its row if the ID is wrong
   * @param network null if it is refused
   * @param bookedSatoshis by this run
   */
  record Line(
      String project,
      Result result,
      String network,
      long bookedSatoshis,
      int admins,
      List<String> domains,
      List<String> notes) {
    static Line refused(String project, String reason) {
      return new Line(project, Result.REFUSE, null, 0, 0, List.of(), List.of(reason));
    }
  }

  long count(Result result) {
    return projects.stream().filter(line -> line.result() == result).count();
  }

  String text() {
    var table = new Table("PROJECT", "RESULT", "NETWORK", "BOOKED", "ADMINS", "DOMAINS", "NOTES");
    for (var line : projects) {
      table.row(
          line.project(),
          line.result().word(),
          line.network(),
          String.valueOf(line.bookedSatoshis()),
          String.valueOf(line.admins()),
          String.join(",", line.domains()),
          String.join("; ", line.notes()));
    }
    return "%s\n\n%s %d, skipped %d, refused %d. Satoshis booked: %d on mainnet, %d on testnet."
        .formatted(
            table,
            dryRun ? "Dry run, nothing was changed. Would have imported" : "Imported",
            count(Result.IMPORT),
            count(Result.SKIP),
            count(Result.REFUSE),
            bookedSatoshis("mainnet"),
            bookedSatoshis("testnet"));
  }

  private long bookedSatoshis(String network) {
    return projects.stream()
        .filter(line -> network.equals(line.network()))
        .mapToLong(Line::bookedSatoshis)
        .reduce(0, Math::addExact);
  }
}
