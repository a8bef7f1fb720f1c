package network.mandala.source.detect.node;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import network.mandala.plan.Found;

/** What the scripts of package.json run in the end. */
record Scripts(Project project) {
  private static final Pattern BUILD =
      Pattern.compile("(.*:)?(build|compile|tsc|bundle|clean|generate|transpile|rebuild)([:-].*)?");
  private static final Set<String> BUILDERS =
      Set.of(
          "tsc",
          "tsup",
          "rimraf",
          "rollup",
          "esbuild",
          "webpack",
          "swc",
          "babel",
          "tsc-alias",
          "del-cli",
          "sass",
          "tailwindcss",
          "tsdown",
          "unbuild",
          "ncc");
  private static final Pattern OWN_VARIABLES = Pattern.compile("npm_(package|config|lifecycle)_");

  /** Programs with the verbs that start such a server; "" stands for no verb at all. */
  private static final Map<String, Set<String>> VERBS =
      Map.ofEntries(
          Map.entry("vite", Set.of("", "dev", "serve", "preview")),
          Map.entry("next", Set.of("", "dev")),
          Map.entry("nuxt", Set.of("", "dev", "preview")),
          Map.entry("nuxi", Set.of("", "dev", "preview")),
          Map.entry("astro", Set.of("", "dev", "start", "preview")),
          Map.entry("ng", Set.of("serve", "s", "run")),
          Map.entry("react-scripts", Set.of("start")),
          Map.entry("react-app-rewired", Set.of("start")),
          Map.entry("craco", Set.of("start")),
          Map.entry("expo", Set.of("", "start", "run:ios", "run:android")),
          Map.entry("react-native", Set.of("start", "run-ios", "run-android")),
          Map.entry("vue-cli-service", Set.of("serve")),
          Map.entry("gatsby", Set.of("develop", "serve")),
          Map.entry("docusaurus", Set.of("start", "serve")),
          Map.entry("vitepress", Set.of("", "dev", "serve", "preview")),
          Map.entry("vuepress", Set.of("dev")),
          Map.entry("vuepress-vite", Set.of("dev")),
          Map.entry("webpack-dev-server", Set.of("")),
          Map.entry("svelte-kit", Set.of("dev", "preview")),
          Map.entry("remix", Set.of("dev", "vite:dev")),
          Map.entry("react-router", Set.of("dev")),
          Map.entry("ember", Set.of("serve", "server", "s")),
          Map.entry("storybook", Set.of("dev")),
          Map.entry("start-storybook", Set.of("")),
          Map.entry("strapi", Set.of("develop", "dev")),
          Map.entry("nest", Set.of("start")),
          Map.entry("rsbuild", Set.of("", "dev", "preview")),
          Map.entry("rspack", Set.of("serve", "dev")),
          Map.entry("preact", Set.of("watch")),
          Map.entry("ionic", Set.of("serve")),
          Map.entry("hexo", Set.of("server", "s")),
          Map.entry("vinxi", Set.of("dev")),
          Map.entry("lite-server", Set.of("")),
          Map.entry("browser-sync", Set.of("start")),
          Map.entry("wrangler", Set.of("dev")),
          Map.entry("vercel", Set.of("dev")),
          Map.entry("netlify", Set.of("dev")),
          Map.entry("brunch", Set.of("watch")),
          Map.entry("umi", Set.of("dev")),
          Map.entry("max", Set.of("dev")),
          Map.entry("sanity", Set.of("dev", "start", "preview")),
          Map.entry("sapper", Set.of("dev")),
          Map.entry("polymer", Set.of("serve")),
          Map.entry("docusaurus-start", Set.of("")));

  /** The program behind a script; empty: there is none, or it only builds or shows something. */
  Optional<Start> start(String name) {
    if (project.json().script(name).isEmpty()) {
      return Optional.empty();
    }
    var parts = new ArrayList<>(expand(name, new HashSet<>()));
    var build = new ArrayList<String>();
    while (!parts.isEmpty() && (isBuild(parts.getFirst()) || isInstallation(parts.getFirst()))) {
      var part = parts.removeFirst();
      if (!isInstallation(part)) {
        build.add(part.text());
      }
    }
    if (parts.isEmpty() || isDevelopmentServer(parts.getLast())) {
      return Optional.empty();
    }
    var last = parts.removeLast();
    parts.add(Reloader.without(last, project).map(CommandLine::new).orElse(last));
    return Optional.of(
        new Start(
            last.text().contains("nodemon") || last.has("--watch", "watch"),
            build,
            new Found<>(join(parts), PackageJson.NAME)));
  }

  private static String join(List<CommandLine> parts) {
    return parts.size() == 1
        ? parts.getFirst().text()
        : parts.stream()
            .map(part -> part.isSimple() ? part.text() : "(" + part.text() + ")")
            .collect(Collectors.joining(" && "));
  }

  private List<CommandLine> expand(String name, Set<String> above) {
    String text = project.json().script(name).orElse("");
    if (OWN_VARIABLES.matcher(text).find() || !above.add(name)) {
      return List.of(new CommandLine("npm run " + name));
    }
    var parts = new ArrayList<CommandLine>();
    project.json().script("pre" + name).map(CommandLine::parts).ifPresent(parts::addAll);
    parts.addAll(CommandLine.parts(text));
    var all = new ArrayList<CommandLine>();
    boolean elsewhere = false;
    for (var part : parts) {
      elsewhere |= part.program().equals("cd");
      var called =
          elsewhere ? Optional.<String>empty() : called(part).filter(next -> !isBuild(part));
      if (called.isPresent()) {
        all.addAll(expand(called.get(), above));
      } else {
        all.add(part);
      }
    }
    above.remove(name);
    return all;
  }

  /** The script that is all of a command: {@code npm run api}. */
  Optional<String> called(CommandLine command) {
    var words = command.words();
    if (words.isEmpty() || !words.getFirst().matches("npm|yarn|pnpm|bun")) {
      return Optional.empty();
    }
    var rest =
        words.stream().skip(1).filter(word -> !word.matches("run|run-script|-s|--silent")).toList();
    return rest.size() == 1 && project.json().script(rest.getFirst()).isPresent()
        ? Optional.of(rest.getFirst())
        : Optional.empty();
  }

  private boolean isBuild(CommandLine command) {
    var called = called(command);
    if (called.isPresent()) {
      return BUILD.matcher(called.get()).matches();
    }
    String program = command.program();
    return command.isSimple()
        && !command.has("--watch", "-w", "serve")
        && (BUILDERS.contains(program)
            || command.verb().equals("build")
            || program.equals("rm")
            || program.equals("prisma") && command.verb().equals("generate"));
  }

  private boolean isInstallation(CommandLine command) {
    var words = command.words();
    return words.getFirst().matches("npm|yarn|pnpm|bun")
        && (words.size() == 1
            ? words.getFirst().equals("yarn")
            : words.get(1).matches("install|i|ci"))
        && !command.has("--prefix", "-C", "--cwd", "--dir");
  }

  /** A command with the text of all scripts that it leads to. */
  String withCalled(String command) {
    var text = new StringBuilder(command);
    var seen = new HashSet<String>();
    boolean more = true;
    while (more) {
      more = false;
      for (String name : project.json().scripts()) {
        if (!seen.contains(name)
            && Pattern.compile(
                    "\\b(npm|yarn|pnpm|bun|run-s|run-p|npm-run-all|turbo|concurrently)\\b.*(?<![\\w:-])"
                        + Pattern.quote(name)
                        + "(?![\\w:-])")
                .matcher(text)
                .find()) {
          seen.add(name);
          for (String one : List.of("pre" + name, name, "post" + name)) {
            project.json().script(one).ifPresent(script -> text.append('\n').append(script));
          }
          more = true;
        }
      }
    }
    return text.toString();
  }

  /**
   * Tells whether a command shows a program to its developer, and is no way to run it for others.
   */
  private static boolean isDevelopmentServer(CommandLine command) {
    String program = command.program();
    if (program.equals("parcel") || program.equals("slidev") || program.equals("live-server")) {
      return !command.verb().equals("build");
    }
    if (program.matches("turbo|nx|lerna|moon")) {
      return command.has("dev", "serve");
    }
    if (program.matches(
        "tsc|tsup|webpack|rollup|esbuild|babel|sass|tailwindcss|stencil|(@11ty/)?eleventy")) {
      return command.has("serve", "--serve", "--watch", "-w");
    }
    if (program.equals("node")) {
      return command.verb().matches("ace(\\.js)?") && command.has("serve");
    }
    return VERBS.getOrDefault(program, Set.of()).contains(command.verb());
  }
}
