package network.mandala.source.detect.node;

import java.util.List;
import network.mandala.plan.Step;

/**
 * How the packages of a program are installed.
 *
 * @param development whether also those that only a build needs
 */
record Installation(PackageManagerChoice chosen, boolean development) {

  /** In the folder of the program. */
  Step step() {
    String exact = exact();
    String plain = plain();
    String lock = chosen.lock().orElse("");
    return lock.isEmpty() || exact.equals(plain)
        ? Step.install(plain, PackageJson.NAME)
        : Step.install(
            "%s || { %secho \"The installation by %s failed: trying it by package.json alone.\"; %s; }"
                .formatted(exact, unlessTheLockFits(), lock, plain),
            lock);
  }

  /** A package that does not compile would fail again, after as many minutes. */
  private String unlessTheLockFits() {
    return chosen.manager() == PackageManager.NPM
        ? exact() + " --dry-run --ignore-scripts >/dev/null 2>&1 && exit 1; "
        : "";
  }

  private String exact() {
    return switch (chosen.manager()) {
      case NPM -> "npm ci " + npmKinds();
      case YARN -> plain() + " --frozen-lockfile";
      case YARN_BERRY -> "yarn install --immutable";
      case PNPM -> plain().replace(" --no-frozen-lockfile", " --frozen-lockfile");
      case BUN -> plain() + " --frozen-lockfile";
      case DENO -> plain();
    };
  }

  private String plain() {
    return switch (chosen.manager()) {
      case NPM -> "npm install " + npmKinds();
      // The version of Node.js may differ a little from the one that a package names.
      case YARN -> "yarn install --ignore-engines --production=" + !development;
      case YARN_BERRY -> "yarn install --no-immutable";
      case PNPM -> "pnpm install --no-frozen-lockfile " + (development ? "--prod=false" : "--prod");
      case BUN -> "bun install" + (development ? "" : " --production");
      case DENO -> "deno install";
    };
  }

  private String npmKinds() {
    return development ? "--include=dev" : "--omit=dev";
  }

  /** Takes away what only the build needed. */
  List<Step> prune() {
    String command =
        switch (chosen.manager()) {
          case NPM -> "npm prune --omit=dev --ignore-scripts";
          case YARN ->
              "yarn install --production --ignore-engines --ignore-scripts --prefer-offline";
          case PNPM -> "CI=true pnpm prune --prod --ignore-scripts";
          case YARN_BERRY ->
              chosen.version().matches("[23]\\..*")
                  ? ""
                  : "YARN_ENABLE_SCRIPTS=false yarn workspaces focus --all --production";
          case BUN -> "rm -rf node_modules && bun install --production";
          case DENO -> "";
        };
    return command.isEmpty() ? List.of() : List.of(Step.prune(command, PackageJson.NAME));
  }
}
