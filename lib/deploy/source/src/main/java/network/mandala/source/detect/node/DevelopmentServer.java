package network.mandala.source.detect.node;

import java.util.Map;
import java.util.Set;

/** Commands that show a program to its developer, and are no way to run it for others. */
final class DevelopmentServer {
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
          Map.entry("parcel", Set.of("", "serve", "watch")),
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
          Map.entry("slidev", Set.of("")),
          Map.entry("live-server", Set.of("")),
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

  private DevelopmentServer() {}

  static boolean isOne(CommandLine command) {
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
