package network.mandala.source.detect.node;

import static network.mandala.source.detect.node.Plans.plan;
import static network.mandala.source.detect.node.Plans.steps;
import static org.assertj.core.api.Assertions.assertThat;

import network.mandala.plan.Found;
import network.mandala.plan.Step;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InstallationTest {
  private static final String BUILT =
      "{'main':'dist/a.js','scripts':{'build':'tsc'},'dependencies':{'express':'5'},'devDependencies':{'typescript':'5'}%s}";

  /**
   * What stands in the folder, the manager that follows, and the first word of the installation.
   */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      nullValues = "-",
      value = {
        "- | - | - | npm",
        "package-lock.json | {} | - | npm",
        "yarn.lock | # yarn lockfile v1 | - | yarn 1.22.22",
        "yarn.lock | __metadata: | - | yarn 4.18.1",
        "pnpm-lock.yaml | lockfileVersion: '9.0' | - | pnpm 9.15.9",
        "pnpm-lock.yaml | lockfileVersion: '6.0' | - | pnpm 8.15.9",
        "pnpm-lock.yaml | lockfileVersion: 5.3 | - | pnpm 7.33.7",
        "pnpm-lock.yaml | lockfileVersion: '6.1' | 'packageManager':'pnpm@7.28.0' | pnpm 8.15.9",
        "pnpm-lock.yaml | lockfileVersion: '6.0' | 'packageManager':'pnpm@7.28.0' | pnpm 7.28.0",
        "pnpm-workspace.yaml | onlyBuiltDependencies: [] | - | pnpm 10.34.10",
        "bun.lockb | x | - | bun 1.5.0",
        "bun.lock | {} | - | bun 1.5.0",
        "package-lock.json | {} | 'packageManager':'pnpm@10.4.1+sha512.abc' | pnpm 10.4.1",
        "yarn.lock | x | 'packageManager':'yarn@3.8.7' | yarn 3.8.7",
        "yarn.lock | x | 'packageManager':'yarn@1.22.19' | yarn 1.22.19",
        "package-lock.json | {} | 'packageManager':'npm@10.9.2' | npm",
        "- | - | 'engines':{'pnpm':'>=10'} | pnpm 10.34.10",
        "- | - | 'engines':{'yarn':'>=1'} | yarn 1.22.22",
      })
  void theFilesTellThePackageManager(String file, String text, String more, String manager) {
    String json = BUILT.formatted(more == null ? "" : "," + more);
    var plan = file == null ? plan(json) : plan(json, file, text);
    assertThat(plan.packageManager().map(Found::value)).contains(manager);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({"the lock file is outdated, 1, 0, installed", "a package does not compile, 0, 1, ''"})
  void npmInstallsAgainOnlyIfTheLockFileIsAtFault(
      String why, int dryRunExit, int exit, String output) throws Exception {
    var npm =
        "npm() { case \"$*\" in *--dry-run*) return %d;; ci*) return 1;; *) echo installed >&2;; esac; }; "
            .formatted(dryRunExit);
    var command = steps(plan(BUILT.formatted(""), "package-lock.json", "{}")).getFirst();

    var shell = new ProcessBuilder("sh", "-e", "-c", npm + command).start();

    assertThat(shell.getErrorStream()).hasContent(output);
    assertThat(shell.waitFor()).isEqualTo(exit);
  }

  @Test
  void aBuildNeedsAllPackagesAndLeavesThoseOfTheProgram() {
    var plan = plan(BUILT.formatted(""), "package-lock.json", "{}");
    assertThat(plan.steps())
        .extracting(Step::kind)
        .containsExactly(Step.Kind.INSTALL, Step.Kind.BUILD, Step.Kind.PRUNE);
    assertThat(steps(plan).getFirst())
        .startsWith("npm ci --include=dev || {")
        .endsWith("npm install --include=dev; }");
    assertThat(steps(plan).subList(1, 3))
        .containsExactly("npm run build", "npm prune --omit=dev --ignore-scripts");
  }

  @Test
  void aProgramWithoutBuildGetsNoDevelopmentPackages() {
    assertThat(
            steps(
                plan(
                    "{'dependencies':{'express':'5'},'devDependencies':{'jest':'30'}}",
                    "index.js")))
        .containsExactly("npm install --omit=dev");
  }

  @Test
  void newerYarnInstallsWhereNodeLooks() {
    assertThat(
            steps(
                plan(
                    "{'packageManager':'yarn@4.9.2','dependencies':{'a':'1'}}",
                    "index.js",
                    "",
                    "yarn.lock",
                    "x")))
        .containsExactly(
            "npm install --global --prefix /tools @yarnpkg/cli-dist@4.9.2",
            "yarn config set nodeLinker node-modules",
            "yarn install --immutable || { echo \"The installation by yarn.lock failed: trying it by package.json alone.\"; yarn install --no-immutable; }");
  }

  @Test
  void whatTheProgramRunsStays() {
    String typed =
        "{'scripts':{'start':'tsx src/a.ts'},'dependencies':{'express':'5'},'devDependencies':{'tsx':'4'}}";
    assertThat(steps(plan(typed, "src/a.ts"))).containsExactly("npm install --include=dev");
    String misplaced = "{'dependencies':{'express':'5'},'devDependencies':{'dotenv':'16'}}";
    assertThat(
            steps(
                plan(
                    misplaced,
                    "index.js",
                    "require('./lib/env')",
                    "lib/env.js",
                    "require('dotenv').config()")))
        .containsExactly("npm install --include=dev");
    assertThat(steps(plan(misplaced, "index.js", "import type { A } from 'dotenv'")))
        .containsExactly("npm install --omit=dev");
  }

  @Test
  void hooksForGitAreTakenOut() {
    String json =
        "{'scripts':{'prepare':'%s'},'dependencies':{'express':'5'},'devDependencies':{'husky':'9'}}";
    assertThat(steps(plan(json.formatted("cd .. && husky install shop/.husky"), "index.js")))
        .containsExactly("npm pkg delete scripts.prepare", "npm install --omit=dev");
    assertThat(steps(plan(json.formatted("husky && npm run types"), "index.js")))
        .containsExactly(
            "npm pkg set scripts.prepare='npm run types'",
            "npm install --include=dev",
            "npm prune --omit=dev --ignore-scripts");
  }

  @Test
  void whatAnInstallationMakesIsMadeWithoutPackagesToo() {
    assertThat(steps(plan("{'scripts':{'postinstall':'node make.js'}}", "index.js")))
        .containsExactly("npm install --include=dev");
  }

  @Test
  void managersAreThereWhereTheyAreNeeded() {
    String json =
        "{'scripts':{'build':'yarn types','types':'tsc','start':'%s'},'dependencies':{'a':'1'},'devDependencies':{'typescript':'5'}}";
    assertThat(steps(plan(json.formatted("node index.js"), "index.js", "", "yarn.lock", "")))
        .contains("npm install --global --prefix /tools yarn@1.22.22");
    assertThat(
            steps(plan(json.formatted("node a.js & yarn types"), "index.js", "", "yarn.lock", "")))
        .contains("npm install --global --prefix /deps yarn@1.22.22");
    assertThat(steps(plan(json.formatted("node index.js"), "index.js")))
        .contains("npm install --global --prefix /tools yarn@1.22.22", "npm install --include=dev");
  }

  @Test
  void programsThatPeopleHaveOnTheirMachineAreInstalled() {
    assertThat(steps(plan("{'scripts':{'start':'ts-node index.ts'}}", "index.ts")))
        .containsExactly("npm install --global --prefix /deps ts-node@10.9.2 typescript@5.9.3");
    assertThat(steps(plan("{'scripts':{'build':'tsc','start':'node dist/a.js'}}", "a.ts")))
        .containsExactly("npm install --global --prefix /tools typescript@5.9.3", "npm run build");
  }

  @Test
  void aPackageThatBringsTheSameProgramIsEnough() {
    assertThat(
            steps(
                plan(
                    "{'scripts':{'build':'run-p types site','site':'vite build'},'devDependencies':{'npm-run-all2':'8','vite':'7'}}",
                    "index.html")))
        .containsExactly("npm install --include=dev", "npm run build");
  }

  @Test
  void aStartThatBuildsFirstBuildsOnce() {
    var plan =
        plan(
            "{'scripts':{'build':'tsc','start':'npm run build && node dist/a.js'},'devDependencies':{'typescript':'5'}}",
            "a.ts");
    assertThat(steps(plan))
        .containsExactly(
            "npm install --include=dev", "npm run build", "npm prune --omit=dev --ignore-scripts");
    assertThat(Plans.outcome(plan)).isEqualTo("node dist/a.js");
  }

  @Test
  void theClientOfPrismaIsMade() {
    String json = "{'dependencies':{'@prisma/client':'6'},'devDependencies':{'prisma':'6'}}";
    assertThat(steps(plan(json, "index.js", "", "prisma/schema.prisma", "")))
        .containsExactly(
            "npm install --include=dev",
            "prisma generate",
            "npm prune --omit=dev --ignore-scripts");
  }

  @Test
  void foldersWithPackagesOfTheirOwnAreInstalledToo() {
    String json = "{'scripts':{'start':'node server/index.js'%s}}";
    String server = "{\"dependencies\":{\"express\":\"5\"}}";
    assertThat(
            steps(plan(json.formatted(""), "server/index.js", "", "server/package.json", server)))
        .containsExactly("cd server && npm install --omit=dev");
    String build = ",'build':'cd server && npm install'";
    assertThat(
            steps(
                plan(json.formatted(build), "server/index.js", "", "server/package.json", server)))
        .containsExactly("npm run build");
  }
}
