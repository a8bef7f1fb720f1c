package network.mandala.source.detect.node;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mandala.plan.Found;
import network.mandala.source.SourceFiles;
import org.semver4j.Semver;

/**
 * The package manager of a program.
 *
 * @param version exact; empty for npm, which comes with Node.js
 * @param from the file that tells which one it is
 * @param lock the file that names the version of each package; empty: there is none
 */
record PackageManagerChoice(
    PackageManager manager, String version, String from, Optional<String> lock) {
  private static final String USUAL_YARN = "1.22.22";
  private static final String USUAL_BERRY = "4.18.1";
  private static final String USUAL_BUN = "1.5.0";
  static final String USUAL_DENO = "2.9.6";

  /** This one still runs the installation scripts of all packages, as older ones did. */
  private static final String USUAL_PNPM = "9.15.9";

  private static final String NEWER_PNPM = "10.34.10";
  private static final List<String> ALL_PNPM =
      List.of(USUAL_PNPM, NEWER_PNPM, "8.15.9", "7.33.7", "11.29.1", "12.30.1");

  private static final List<Lock> LOCKS =
      List.of(
          new Lock("pnpm-lock.yaml", PackageManager.PNPM),
          new Lock("bun.lock", PackageManager.BUN),
          new Lock("bun.lockb", PackageManager.BUN),
          new Lock("yarn.lock", PackageManager.YARN),
          new Lock("package-lock.json", PackageManager.NPM),
          new Lock("npm-shrinkwrap.json", PackageManager.NPM));

  private static final Pattern NAMED =
      Pattern.compile("(npm|yarn|pnpm|bun)@[^\\d]*(\\d+(?:\\.\\d+){0,2}[^+\\s]*).*");
  private static final Pattern LOCK_VERSION =
      Pattern.compile("(?m)^lockfileVersion:\\s*['\"]?(\\d+)\\.(\\d+)");
  private static final Pattern YARN_PATH =
      Pattern.compile("(?m)^yarnPath:.*yarn-(\\d+\\.\\d+\\.\\d+[^\"'\\s]*?)\\.c?js");

  private record Lock(String file, PackageManager manager) {}

  static PackageManagerChoice of(SourceFiles files, PackageJson json) {
    Matcher named = NAMED.matcher(json.text("packageManager").orElse(""));
    if (named.matches()) {
      String version = named.group(2);
      var manager = manager(named.group(1), version);
      if (manager == PackageManager.PNPM
          && misreadsLock(files, version)
          && !misreadsLock(files, pnpmVersion(files))) {
        return unnamed(files, manager, "pnpm-lock.yaml");
      }
      return new PackageManagerChoice(
          manager,
          manager == PackageManager.NPM ? "" : version,
          PackageJson.NAME,
          lock(files, manager));
    }
    for (var lock : LOCKS) {
      if (files.has(lock.file())) {
        return unnamed(files, lock.manager(), lock.file());
      }
    }
    for (var manager : List.of(PackageManager.PNPM, PackageManager.BUN, PackageManager.YARN)) {
      boolean demanded =
          json.text("engines", manager.program()).isPresent()
              || json.script("preinstall")
                  .filter(text -> text.matches(".*only-allow\\s+" + manager.program() + "\\b.*"))
                  .isPresent();
      if (demanded) {
        return unnamed(files, manager, PackageJson.NAME);
      }
    }
    if (files.has("pnpm-workspace.yaml")) {
      return unnamed(files, PackageManager.PNPM, "pnpm-workspace.yaml");
    }
    return new PackageManagerChoice(PackageManager.NPM, "", PackageJson.NAME, Optional.empty());
  }

  /** pnpm ignores a lock file that is too new, but version 7 accepts format 6.1 and then fails. */
  private static boolean misreadsLock(SourceFiles files, String pnpmVersion) {
    Matcher format = LOCK_VERSION.matcher(files.text("pnpm-lock.yaml").orElse(""));
    return pnpmVersion.startsWith("7.")
        && format.find()
        && format.group(1).equals("6")
        && !format.group(2).equals("0");
  }

  /** One that a script calls beside the program's own. */
  static PackageManagerChoice usual(PackageManager manager) {
    String version =
        switch (manager) {
          case NPM -> "";
          case YARN -> USUAL_YARN;
          case YARN_BERRY -> USUAL_BERRY;
          case PNPM -> USUAL_PNPM;
          case BUN -> USUAL_BUN;
          case DENO -> USUAL_DENO;
        };
    return new PackageManagerChoice(manager, version, PackageJson.NAME, Optional.empty());
  }

  private static PackageManager manager(String word, String version) {
    return switch (word) {
      case "yarn" ->
          version.matches("[01](\\..*)?") ? PackageManager.YARN : PackageManager.YARN_BERRY;
      case "pnpm" -> PackageManager.PNPM;
      case "bun" -> PackageManager.BUN;
      default -> PackageManager.NPM;
    };
  }

  private static Optional<String> lock(SourceFiles files, PackageManager manager) {
    var word = manager.program();
    return LOCKS.stream()
        .filter(lock -> lock.manager().program().equals(word))
        .map(Lock::file)
        .filter(files::has)
        .findFirst();
  }

  private static PackageManagerChoice unnamed(
      SourceFiles files, PackageManager manager, String from) {
    var found =
        manager == PackageManager.YARN && isBerry(files) ? PackageManager.YARN_BERRY : manager;
    return new PackageManagerChoice(found, usualVersion(files, found), from, lock(files, found));
  }

  private static boolean isBerry(SourceFiles files) {
    return files.has(".yarnrc.yml")
        || files.text("yarn.lock").filter(text -> text.contains("__metadata:")).isPresent();
  }

  private static String usualVersion(SourceFiles files, PackageManager manager) {
    return switch (manager) {
      case YARN_BERRY -> files.find(".yarnrc.yml", YARN_PATH).map(Found::value).orElse(USUAL_BERRY);
      case PNPM -> pnpmVersion(files);
      case NPM, YARN, BUN, DENO -> usual(manager).version();
    };
  }

  private static String pnpmVersion(SourceFiles files) {
    String usual = pnpmOfFiles(files);
    // It ends when package.json names another one.
    var range = PackageJson.read(files).text("engines", "pnpm");
    return Stream.concat(Stream.of(usual), ALL_PNPM.stream())
        .filter(version -> range.isEmpty() || isIn(version, range.get()))
        .findFirst()
        .orElse(usual);
  }

  private static boolean isIn(String version, String range) {
    try {
      return new Semver(version).satisfies(range);
    } catch (RuntimeException unreadable) {
      return true;
    }
  }

  /** Each format of its lock file is read by one major version. */
  private static String pnpmOfFiles(SourceFiles files) {
    var format = files.find("pnpm-lock.yaml", LOCK_VERSION).map(Found::value).orElse("");
    if (format.equals("5")) {
      // Version 6, which wrote the older ones, does not run with today's Node.js.
      return "7.33.7";
    }
    if (format.equals("6")) {
      return "8.15.9";
    }
    // Before version 10 a file without packages was an error.
    boolean onlySettings =
        files
            .text("pnpm-workspace.yaml")
            .filter(text -> !text.matches("(?s)(.*\n)?packages:.*"))
            .isPresent();
    return onlySettings ? NEWER_PNPM : USUAL_PNPM;
  }

  /** The command that installs the package manager itself. */
  String install(String folder) {
    return "npm install --global --prefix %s %s@%s"
        .formatted(folder, manager.npmPackage(), version);
  }

  /** The command that runs a script of package.json. */
  String run(String script) {
    return manager.program() + " run " + script;
  }

  Found<String> found() {
    return new Found<>(
        version.isEmpty() ? manager.program() : manager.program() + " " + version, from);
  }
}
