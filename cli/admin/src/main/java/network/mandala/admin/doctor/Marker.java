package network.mandala.admin.doctor;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mandala.tenant.api.request.Engine;

/** The value by which a database's content is known, and the commands that write and read it. */
record Marker(Engine engine) {
  static final String SAVED = "marker-1";
  static final String CHANGED = "marker-2";

  private static final Pattern VALUE = Pattern.compile("marker-\\d");
  private static final String SELECT = "SELECT marker FROM doctor";

  /** For printf: the BSON document whose _id is a text of eight bytes. */
  private static final String DOCUMENT = "'\\027\\0\\0\\0\\002_id\\0\\011\\0\\0\\0%s\\0\\0'";

  private static final String COLLECTION = " --uri=\"$DATABASE_URL\" --collection=doctor ";

  /** Replaces any other value, so it may be repeated. */
  List<String> write(String value) {
    var sql =
        "CREATE TABLE IF NOT EXISTS doctor (marker text); DELETE FROM doctor; INSERT INTO doctor VALUES ('%s')"
            .formatted(value);
    return switch (engine) {
      case POSTGRES -> databaseShell("-c", sql);
      case MYSQL -> databaseShell("-e", sql);
      case REDIS -> databaseShell("SET", "doctor", value);
      case MONGO ->
          sh("printf " + DOCUMENT + " " + value + " | mongorestore --drop" + COLLECTION + "-");
    };
  }

  List<String> read() {
    return switch (engine) {
      case POSTGRES -> databaseShell("-c", SELECT);
      case MYSQL -> databaseShell("-e", SELECT);
      case REDIS -> databaseShell("GET", "doctor");
      case MONGO -> sh("mongodump" + COLLECTION + "--out=-");
    };
  }

  /** The values in what {@link #read} has printed. */
  static List<String> valuesIn(String output) {
    return VALUE.matcher(output).results().map(MatchResult::group).toList();
  }

  /** What {@code mandala database shell} runs. */
  private static List<String> databaseShell(String... arguments) {
    return Stream.of(sh("eval \"$DATABASE_TOOLS\""), List.of("sh", "shell"), List.of(arguments))
        .flatMap(List::stream)
        .toList();
  }

  private static List<String> sh(String script) {
    return List.of("/bin/sh", "-c", script);
  }
}
