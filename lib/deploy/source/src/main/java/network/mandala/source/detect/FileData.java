package network.mandala.source.detect;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.plan.Found;
import network.mandala.source.DataTable;
import network.mandala.source.SourceFiles;

/** Finds the signs that a program keeps data in files. */
public final class FileData {
  private static final List<List<String>> PACKAGES =
      DataTable.rows(FileData.class, "file-data.txt");
  private static final Pattern PACKAGE_LIST =
      Pattern.compile(
          "([^/]+/){0,2}(package\\.json|requirements\\.txt|pyproject\\.toml|Pipfile|setup\\.py|go\\.mod|Gemfile|pom\\.xml"
              + "|build\\.gradle(\\.kts)?|Cargo\\.toml|composer\\.json|mix\\.exs|[^/]+\\.[cf]sproj)");
  private static final Pattern USES_SQLITE =
      Pattern.compile(
          "(?i)import (?:aio)?sqlite3?\\b|(?:node|bun):sqlite|[\"'=. ]sqlite3?(?:\\+\\w+)?[\"':]");
  private static final Pattern DATABASE_FILE =
      Pattern.compile(
          "[\"'=:]/{0,3}?(/?(?:[\\w.-]{1,40}/){1,6})[\\w-]{1,40}\\.(?:db|sqlite3?|duckdb)\\b");
  private static final Pattern IGNORED_FOLDER =
      Pattern.compile(
          "(?m)^/?((?:[\\w-]{1,40}/){0,2}[\\w.-]{0,30}(?:data|storage|instance|auth_info\\w{0,20}|_auth))(?:/\\*{0,2})?$");
  private static final Pattern NAMED_FOLDER =
      Pattern.compile(
          "(?i)(?:dir|directory|folder|path)(?:: str)? ?[=:] ?[\"'](?:\\./)?([\\w-]{1,40}+)/?[\"']");
  private static final String[] DATA_WORDS = {
    "data", "storage", "upload", "session", "history", "usage"
  };
  private static final int MOST_LISTS = 50;

  private FileData() {}

  public static boolean hasSqlite(Source source, ServiceFacts service) {
    return kinds(source.filesOf(service), ProgramText.of(source, service))
        .anyMatch(row -> row.getLast().equals("SQLite"));
  }

  public static Optional<Found<String>> ignoredFolder(SourceFiles files, ProgramText code) {
    var ignored =
        files
            .text(".gitignore")
            .orElse("")
            .lines()
            .map(line -> line.strip().replaceAll("^/|/\\*{0,2}$", ""))
            .filter(line -> Stream.of(DATA_WORDS).anyMatch(line::contains))
            .collect(Collectors.toSet());
    return code.find(NAMED_FOLDER, DATA_WORDS)
        .map(found -> found.map(match -> match.group(1)))
        .filter(found -> ignored.contains(found.value()))
        .findFirst();
  }

  /** The rows of the table that apply. Python, PHP and Node.js bring SQLite without a package. */
  public static Stream<List<String>> kinds(SourceFiles files, ProgramText code) {
    var lists =
        files.paths().stream()
            .filter(PACKAGE_LIST.asMatchPredicate())
            .filter(path -> !path.matches("(?i)(.*[/.])?(tests?|examples?|docs)[/.].*"))
            .limit(MOST_LISTS)
            .flatMap(path -> files.text(path).stream())
            .collect(Collectors.joining("\n"))
            .toLowerCase(Locale.ROOT);
    boolean inCode =
        code.find(USES_SQLITE, "sqlite", "SQLite", "Sqlite").findAny().isPresent()
            || files.contains(".env.example", USES_SQLITE);
    return PACKAGES.stream()
        .filter(row -> lists.contains(row.get(1)) || (inCode && row.get(1).equals("sqlite")));
  }

  public static Optional<Found<String>> folder(SourceFiles files, ProgramText code) {
    var hints = new LinkedHashMap<>(code.texts());
    files.text(".env.example").ifPresent(text -> hints.putFirst(".env.example", text));
    var ignored = new ProgramText(Map.of(".gitignore", files.text(".gitignore").orElse("")));
    return Stream.concat(
            new ProgramText(hints).find(DATABASE_FILE, ".db", ".sqlite", ".duckdb"),
            ignored.find(IGNORED_FOLDER, "\n", "data"))
        .map(found -> found.map(match -> match.group(1).replaceAll("^\\./|/$", "")))
        .filter(found -> !found.value().matches("\\.*|/?tmp.*|\\.\\./.*"))
        .findFirst();
  }

  /** Returns the folders of the database files that the code names. */
  public static Stream<Found<String>> databaseFolders(ProgramText code) {
    return code.find(DATABASE_FILE, ".db", ".sqlite")
        .map(found -> found.map(match -> match.group(1)));
  }
}
