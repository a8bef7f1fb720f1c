package network.mandala.source.detect.node;

/** What installs the packages of a program. All but npm are packages of npm themselves. */
enum PackageManager {
  NPM("npm", "npm"),
  YARN("yarn", "yarn"),
  /** Yarn from version 2 on, which has other options. */
  YARN_BERRY("yarn", "@yarnpkg/cli-dist"),
  PNPM("pnpm", "pnpm"),
  BUN("bun", "bun"),
  DENO("deno", "deno");

  private final String program;
  private final String npmPackage;

  PackageManager(String program, String npmPackage) {
    this.program = program;
    this.npmPackage = npmPackage;
  }

  /** The word that runs it. */
  String program() {
    return program;
  }

  String npmPackage() {
    return npmPackage;
  }
}
