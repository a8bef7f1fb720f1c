package network.mandala.source.detect.node;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import network.mandala.plan.Step;

/**
 * The programs that scripts call and that the packages of a program do not bring.
 *
 * @param packages each package.json whose scripts run
 * @param building all that the build runs, as text
 * @param running all that the start runs, as text
 */
record Programs(
    PackageManagerChoice own, List<PackageJson> packages, String building, String running) {
  /** Only there while it is built. */
  private static final String TOOLS = "/tools";

  /** Also there when it runs. */
  private static final String DEPENDENCIES = "/deps";

  static final String DEPENDENCIES_BIN = DEPENDENCIES + "/bin/";

  /**
   * What people have on their own machine.
   *
   * @param npmPackages each of them brings it
   * @param install one of them in a version that is known to work, and what it needs
   */
  private record Known(String program, List<String> npmPackages, String install) {
    Known(String program, String npmPackage, String install) {
      this(program, List.of(npmPackage), install);
    }
  }

  private static final List<String> RUN_ALL = List.of("npm-run-all", "npm-run-all2");

  private static final List<Known> KNOWN =
      List.of(
          new Known("tsx", "tsx", "tsx@4.23.16"),
          new Known("ts-node", "ts-node", "ts-node@10.9.2 typescript@5.9.3"),
          new Known("tsc", "typescript", "typescript@5.9.3"),
          new Known("rimraf", "rimraf", "rimraf@6.0.1"),
          new Known("srvx", "srvx", "srvx@1.0.11"),
          new Known("cross-env", "cross-env", "cross-env@7.0.3"),
          new Known("dotenv", "dotenv-cli", "dotenv-cli@8.0.0"),
          new Known("concurrently", "concurrently", "concurrently@9.2.1"),
          new Known("run-s", RUN_ALL, "npm-run-all@4.1.5"),
          new Known("run-p", RUN_ALL, "npm-run-all@4.1.5"),
          new Known("npm-run-all", RUN_ALL, "npm-run-all@4.1.5"),
          new Known("pm2-runtime", "pm2", "pm2@6.0.8"),
          new Known("json-server", "json-server", "json-server@0.17.4"));

  List<Step> steps(boolean hasPackages) {
    var steps = new ArrayList<Step>();
    for (var manager : PackageManager.values()) {
      boolean isOwn = own.manager() == manager;
      boolean isOther =
          manager != PackageManager.YARN_BERRY
              && !own.manager().program().equals(manager.program());
      if (manager == PackageManager.NPM || !isOwn && !isOther) {
        continue;
      }
      boolean later = mentions(running, manager.program());
      if (later || isOwn && hasPackages || mentions(building, manager.program())) {
        var chosen = isOwn ? own : PackageManagerChoice.usual(manager);
        steps.add(Step.install(chosen.install(later ? DEPENDENCIES : TOOLS), chosen.from()));
      }
    }
    var missing =
        KNOWN.stream()
            .filter(
                known -> packages.stream().noneMatch(one -> one.dependsOnAny(known.npmPackages())))
            .toList();
    var later = install(missing, running, DEPENDENCIES);
    steps.addAll(later);
    if (later.isEmpty()) {
      steps.addAll(install(missing, building, TOOLS));
    }
    return steps;
  }

  private static List<Step> install(List<Known> missing, String text, String folder) {
    String packages =
        missing.stream()
            .filter(known -> mentions(text, known.program()))
            .map(Known::install)
            .distinct()
            .collect(Collectors.joining(" "));
    return packages.isEmpty()
        ? List.of()
        : List.of(
            Step.install(
                "npm install --global --prefix " + folder + " " + packages, PackageJson.NAME));
  }

  private static boolean mentions(String text, String program) {
    return Pattern.compile("(?m)(^|[\\s;&|(\"']|" + DEPENDENCIES_BIN + ")" + program + "(x?\\s|$)")
        .matcher(text)
        .find();
  }
}
