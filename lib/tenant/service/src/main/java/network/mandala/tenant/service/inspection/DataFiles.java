package network.mandala.tenant.service.inspection;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.crds.agent.Storage;
import network.mandala.tenant.api.view.Inspection.Finding;
import network.mandala.text.PlainText;
import network.mandala.text.ShellWords;

/** Decides which of the files that a program has written are databases or uploads. Pure. */
record DataFiles(Scan scan) {
  private static final int MOST_FOLDERS = 5;
  private static final String DATA_FILES = "data files";

  private static final Pattern DATABASE =
      Pattern.compile(
          ".*\\.(sqlite3?|db3?|duckdb|rdb|aof|mdb|ldb|sst|bolt|nedb|faiss)(-wal|\\.wal)?"
              + "|pg_version|ibdata1|wiredtiger|(db|database)\\.json");
  private static final Pattern DISPOSABLE =
      Pattern.compile("(.*[-_.])?(cache|tmp|temp|logs?)([-_.].*)?|thumbs\\.db");
  private static final Pattern UPLOADS =
      Pattern.compile("(?i)/([^/]*[-_])?(uploads?|uploaded[^/]*|attachments|avatars)(?=/)");

  /** Programs also keep other things in these, so only documents and records count. */
  private static final Pattern STORES =
      Pattern.compile("(?i)/(media|data|files|storage|documents)(?=/)");

  private static final Pattern DOCUMENT =
      Pattern.compile(".*\\.(pdf|docx?|xlsx?|pptx?|epub|jpe?g|png|gif|webp|heic|mp[34]|wav|webm)");

  /** Small programs keep their users' data as text. Settings are often written at each start. */
  private static final Pattern RECORDS =
      Pattern.compile(
          "(?!(.*[-_.])?((settings|config|version|cache|tmp|temp)[-_.]|logs?\\.txt))[^/]*\\.(jsonl?|csv|md|txt)");

  /** A build at the start of a program copies its own pictures there. */
  private static final Pattern BUILT = Pattern.compile("/(static|staticfiles|assets|build|dist)/");

  /** What {@code spec.storage.folders} accepts. */
  private static final Pattern MOUNTABLE = Pattern.compile("(/[.]?[\\w-][\\w.-]*+)++");

  private static final int LONGEST_MOUNT = 255;

  /** How this agent gets another folder onto a volume. */
  sealed interface Remedy {
    /** By {@code --volume}. */
    record Option() implements Remedy {}

    /** By {@code storage.folders}, which names all folders of the volume that it has. */
    record Setting(Storage storage) implements Remedy {}
  }

  /** One for each folder, without the folders inside another. */
  List<Finding> findings(String agent, Remedy remedy) {
    var examples = new TreeMap<String, String>();
    var byIsDatabase = scan.files().stream().collect(Collectors.partitioningBy(this::isDatabase));
    byIsDatabase.get(true).forEach(file -> examples.putIfAbsent(parent(file), file));
    var databaseFolders = Set.copyOf(examples.keySet());
    byIsDatabase
        .get(false)
        .forEach(file -> documentFolderOf(file).ifPresent(at -> examples.putIfAbsent(at, file)));
    var folders =
        examples.keySet().stream()
            .filter(folder -> !isInsideAnother(folder, examples))
            .sorted(Comparator.comparing(folder -> !databaseFolders.contains(folder)))
            .limit(MOST_FOLDERS)
            .toList();
    return folders.stream()
        .map(at -> finding(agent, at, examples.get(at), advice(agent, at, folders, remedy)))
        .toList();
  }

  private String advice(String agent, String folder, List<String> all, Remedy remedy) {
    return switch (remedy) {
      case Remedy.Option _ when canBeVolume(folder) -> "push with --volume " + folder;
      case Remedy.Option _ ->
          "have the program write them to a folder of their own, such as /data, and push with --volume /data";
      case Remedy.Setting(var storage) when canBeVolume(folder) ->
          "add it to the volume: mandala agent set %s storage.folders=%s"
              .formatted(
                  agent,
                  Stream.concat(storage.folders().stream(), all.stream().filter(this::canBeVolume))
                      .distinct()
                      .collect(Collectors.joining(",")));
      case Remedy.Setting(var storage) ->
          "have the program write them to its volume, at " + storage.mountPath();
    };
  }

  private boolean isInsideAnother(String folder, TreeMap<String, String> examples) {
    for (var above = parent(folder); !above.equals("/"); above = parent(above)) {
      if (examples.containsKey(above) && canBeVolume(above)) {
        return true;
      }
    }
    return false;
  }

  private static Optional<String> documentFolderOf(String file) {
    if (name(file).startsWith(".")) {
      return Optional.empty();
    }
    boolean isDocument =
        (DOCUMENT.matcher(name(file)).matches() || hasRecords(file)) && !BUILT.matcher(file).find();
    return upTo(UPLOADS, file).or(() -> isDocument ? upTo(STORES, file) : Optional.empty());
  }

  private static boolean hasRecords(String file) {
    return RECORDS.matcher(name(file)).matches();
  }

  private String kindOf(String file) {
    if (isDatabase(file)) {
      return "database files";
    }
    return hasRecords(file) && upTo(UPLOADS, file).isEmpty() ? DATA_FILES : "uploads";
  }

  private boolean isDatabase(String file) {
    return (scan.databases().contains(file) || DATABASE.matcher(name(file)).matches())
        && !DISPOSABLE.matcher(name(file)).matches();
  }

  /** A volume starts as a copy of its folder, so code in it would never change again. */
  private boolean canBeVolume(String folder) {
    return !scan.codeFolders().contains(folder)
        && folder.length() <= LONGEST_MOUNT
        && MOUNTABLE.matcher(folder).matches();
  }

  private Finding finding(String agent, String folder, String example, String advice) {
    var shown = PlainText.line(folder);
    return new Finding(
        Finding.DATA_OUTSIDE_VOLUME,
        shown,
        "The program has written %s in %s, such as %s. That folder is on no volume, so a restart, a push or sleep loses them.%s Save them first: mandala agent cp %s saved. Then %s."
            .formatted(
                kindOf(example),
                shown,
                PlainText.line(example.substring(example.lastIndexOf('/') + 1)),
                kindOf(example).equals(DATA_FILES)
                    ? " Later pushes do not update the source's files on a volume, so go on only if the program cannot write these again."
                    : "",
                ShellWords.quote(agent + ":" + shown),
                advice));
  }

  private static Optional<String> upTo(Pattern folder, String file) {
    return folder.matcher(file).results().findFirst().map(found -> file.substring(0, found.end()));
  }

  private static String parent(String path) {
    return path.substring(0, Math.max(1, path.lastIndexOf('/')));
  }

  private static String name(String file) {
    return file.substring(file.lastIndexOf('/') + 1).toLowerCase(Locale.ROOT);
  }
}
