package network.mandala.source.detect.node;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/** All that is known of frameworks. The first that fits is the one: many are built on Vite. */
final class Frameworks {
  private static final List<Function<Project, Optional<Production>>> ALL =
      List.of(
          Nx::of,
          Frameworks::nextJs,
          Nitro::of,
          Frameworks::reactRouter,
          Adapters::astro,
          Adapters::svelteKit,
          Adapters::qwik,
          Frameworks::nest,
          Frameworks::adonis,
          Angular::of,
          Frameworks::vitePress,
          Frameworks::expo,
          Frameworks::cloudflareWorker,
          SiteTool::of,
          Frameworks::langGraph);
  private static final String NEXT_BUILD = "next build";
  private static final String NEXT_SERVER = "next start.*";
  private static final Pattern BESIDE_NEST_SOURCE =
      Pattern.compile("(?!(src|test|tests|e2e|dist)/|.*(\\.d|\\.spec|\\.test)\\.ts$).*\\.ts");
  private static final Pattern MAIN_OF_WRANGLER =
      Pattern.compile("(?m)(^\\s*main\\s*=|^[^/\\n]*\"main\"\\s*:)");
  private static final String LANGGRAPH_FILE = "langgraph.json";
  private static final String LANGGRAPH_PACKAGE = "@langchain/langgraph-cli";

  private Frameworks() {}

  static Optional<Production> of(Project project) {
    return ALL.stream().flatMap(known -> known.apply(project).stream()).findFirst();
  }

  /** Next.js: a server, a server with all that it needs in one folder, or pages. */
  private static Optional<Production> nextJs(Project project) {
    if (!project.json().dependsOn("next")) {
      return Optional.empty();
    }
    String configuration = project.configuration("next.config");
    String from = project.configurationSource("next.config");
    String made = SourceText.value(configuration, "distDir").map(SourceText::normalize).orElse("");
    var production =
        switch (SourceText.value(configuration, "output").orElse("")) {
          case "export" ->
              Production.pages(made.isEmpty() ? "out" : made, false, from, NEXT_BUILD)
                  .inPlaceOf(NEXT_SERVER);
          case "standalone" -> standaloneOfNext(made.isEmpty() ? ".next" : made, from);
          default -> Production.server("next start", PackageJson.NAME, NEXT_BUILD);
        };
    // A pod has its own name in this variable, and the server would listen there alone.
    return Optional.of(production.with("HOSTNAME", "0.0.0.0"));
  }

  private static Production standaloneOfNext(String made, String from) {
    String folder = made + "/standalone";
    return Production.server("node " + folder + "/server.js", from, NEXT_BUILD)
        .finishedBy(
            "mkdir -p %1$s/%2$s && cp -R %2$s/static %1$s/%2$s/".formatted(folder, made),
            "if [ -d public ]; then cp -R public %s/; fi".formatted(folder))
        .inPlaceOf(NEXT_SERVER);
  }

  /** React Router as a framework, and Remix, from which it comes. */
  private static Optional<Production> reactRouter(Project project) {
    var json = project.json();
    if (json.dependsOn("@react-router/dev")) {
      return Optional.of(
          productionOfRouter(
              project, "react-router.config", "react-router-serve", "react-router build"));
    }
    if (!json.dependsOn("@remix-run/dev")) {
      return Optional.empty();
    }
    if (project.configurationFile("vite.config").isPresent()) {
      return Optional.of(
          productionOfRouter(project, "vite.config", "remix-serve", "remix vite:build"));
    }
    return Optional.of(
        Production.server("remix-serve build/index.js", PackageJson.NAME, "remix build")
            .with("HOST", "0.0.0.0"));
  }

  private static Production productionOfRouter(
      Project project, String configuration, String server, String build) {
    String text = project.configuration(configuration);
    String from = project.configurationSource(configuration);
    String folder =
        SourceText.folder(text, "buildDirectory").map(SourceText::normalize).orElse("build");
    return SourceText.isFalse(text, "ssr")
        ? Production.pages(folder + "/client", true, from, build).inPlaceOf(server + ".*")
        : Production.server(server + " ./" + folder + "/server/index.js", PackageJson.NAME, build)
            .with("HOST", "0.0.0.0");
  }

  /** NestJS, whose TypeScript is compiled into a folder with the same layout. */
  private static Optional<Production> nest(Project project) {
    if (project.json().dependsOn("@nestjs/core")) {
      return Optional.of(
          Production.server("node " + mainOfNest(project), PackageJson.NAME, "nest build"));
    }
    return Optional.empty();
  }

  private static String mainOfNest(Project project) {
    String settings = project.files().text("nest-cli.json").orElse("");
    String types = project.configuration("tsconfig.build") + project.configuration("tsconfig");
    String folder = SourceText.value(types, "outDir").map(SourceText::normalize).orElse("dist");
    String file = SourceText.value(settings, "entryFile").orElse("main");
    String source =
        SourceText.value(settings, "sourceRoot").map(SourceText::normalize).orElse("src");
    boolean several = SourceText.isTrue(settings, "monorepo");
    // The compiler keeps the folder of the source when there is other source beside it.
    boolean beside =
        SourceText.value(types, "rootDir").isEmpty()
            && project.files().paths().stream()
                .anyMatch(path -> BESIDE_NEST_SOURCE.matcher(path).matches());
    return several
        ? folder + "/" + source.replaceFirst("/src$", "") + "/" + file
        : folder + (beside ? "/" + source + "/" : "/") + file;
  }

  /** AdonisJS, which is started in the folder that it builds. */
  private static Optional<Production> adonis(Project project) {
    if (!project.json().dependsOn("@adonisjs/core")) {
      return Optional.empty();
    }
    String file = project.files().hasFolder("bin") ? "bin/server.js" : "server.js";
    return Optional.of(
        Production.server("cd build && node " + file, PackageJson.NAME, "node ace build")
            .with("HOST", "0.0.0.0")
            .inPlaceOf("node (bin/)?server(\\.js)?"));
  }

  /** Expo makes apps for phones, and pages of the same source. */
  private static Optional<Production> expo(Project project) {
    if (!project.json().dependsOn("expo", "react-native")) {
      return Optional.empty();
    }
    if (!project.json().dependsOn("react-native-web")) {
      return Optional.of(
          Production.unusable(
              "This is an app for phones. To show it in a browser as well, install react-dom and react-native-web."));
    }
    boolean singlePage =
        SourceText.value(project.configuration("app", "app.config"), "output")
            .filter("static"::equals)
            .isEmpty();
    return Optional.of(
        Production.pages("dist", singlePage, PackageJson.NAME, "expo export --platform web"));
  }

  /** VitePress and VuePress, which build into a hidden folder beside the text. */
  private static Optional<Production> vitePress(Project project) {
    if (project.json().dependsOn("vitepress")) {
      return Optional.of(pagesOfPress(project, "vitepress"));
    }
    return project.json().dependsOn("vuepress", "vuepress-vite", "@vuepress/cli")
        ? Optional.of(pagesOfPress(project, "vuepress"))
        : Optional.empty();
  }

  private static Production pagesOfPress(Project project, String tool) {
    String settings = "." + tool + "/";
    String above =
        project.files().paths().stream()
            .filter(path -> path.startsWith(settings) || path.contains("/" + settings))
            .map(path -> path.substring(0, path.indexOf(settings)))
            .findFirst()
            .orElse("");
    String configuration = above + settings + "config";
    String folder =
        SourceText.value(project.configuration(configuration), "outDir")
            .map(changed -> above + changed)
            .orElse(above + settings + "dist");
    String build = tool + " build " + above;
    return Production.pages(
        folder, false, project.configurationSource(configuration), build.strip());
  }

  /**
   * Programs for Cloudflare's own runtime. Their pages alone would be a site that does not work.
   */
  private static Optional<Production> cloudflareWorker(Project project) {
    var files = project.files();
    return files
        .first("wrangler.jsonc", "wrangler.json", "wrangler.toml")
        .filter(name -> files.contains(name, MAIN_OF_WRANGLER))
        .filter(name -> !SourceCode.listens(project))
        .map(
            name ->
                Production.unusable(
                    name
                        + " describes a Cloudflare Worker, which needs Cloudflare's runtime. Give it a server for Node.js, and name that with {ENTRY}."));
  }

  /**
   * Graphs that langgraph.json names. They are no programs: LangGraph's own server runs them. The
   * server has to fit the program's version of LangGraph, so the program names it.
   */
  private static Optional<Production> langGraph(Project project) {
    if (!project.files().has(LANGGRAPH_FILE)
        || Servers.hasFramework(project)
        || Servers.isWorker(project)
        || SourceCode.listens(project)) {
      return Optional.empty();
    }
    return Optional.of(
        project.json().dependencies().contains(LANGGRAPH_PACKAGE)
            ? Production.server(
                "touch .env && exec langgraphjs dev --host 0.0.0.0 --port $PORT --no-browser",
                LANGGRAPH_FILE,
                "")
            : Production.unusable(
                "%s names graphs, and nothing serves them: add their server with npm install --save-prod %s."
                    .formatted(LANGGRAPH_FILE, LANGGRAPH_PACKAGE)));
  }
}
