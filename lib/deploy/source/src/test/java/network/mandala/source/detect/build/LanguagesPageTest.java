package network.mandala.source.detect.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.mandala.plan.BuildPlan;
import network.mandala.plan.Language;
import network.mandala.plan.PlanRequest;
import network.mandala.plan.Process;
import network.mandala.plan.Site;
import network.mandala.source.testing.FilesOf;
import org.junit.jupiter.api.Test;

/** The reference page is made of the plans of small folders; {@code -Ddocs.write} rewrites it. */
class LanguagesPageTest {

  private static final Path PAGE = Path.of("../../../docs/reference/languages.md");

  private record Group(String title, List<Example> examples) {
    Group(String title, Example... examples) {
      this(title, List.of(examples));
    }
  }

  /**
   * @param files names and texts in turn
   */
  private record Example(String title, String... files) {}

  private static final List<Group> GROUPS =
      List.of(
          new Group(
              "Any language",
              new Example("Image of your own", "Dockerfile", "FROM debian\nEXPOSE 3000\n"),
              new Example(
                  "Web and worker",
                  "Procfile",
                  "web: gunicorn shop:app\nworker: celery -A shop worker\n",
                  "requirements.txt",
                  "flask\ngunicorn\ncelery\n",
                  "shop.py",
                  ""),
              new Example(
                  "Start command for another host",
                  "railway.json",
                  "{\"deploy\":{\"startCommand\":\"node api.js\"}}",
                  "package.json",
                  "{}",
                  "api.js",
                  "")),
          new Group(
              "Node.js",
              new Example(
                  "Start script",
                  "package.json",
                  "{\"scripts\":{\"start\":\"node api.js\"},\"dependencies\":{\"express\":\"5\"}}",
                  "package-lock.json",
                  "{}",
                  "api.js",
                  ""),
              new Example(
                  "`main` and no start script",
                  "package.json",
                  "{\"main\":\"api.js\",\"dependencies\":{\"koa\":\"3\"}}",
                  "yarn.lock",
                  "",
                  "api.js",
                  "app.listen(process.env.PORT)"),
              new Example(
                  "One file",
                  "index.js",
                  "require('http').createServer().listen(process.env.PORT)"),
              new Example(
                  "TypeScript without a build",
                  "package.json",
                  "{\"dependencies\":{\"express\":\"5\"},\"devDependencies\":{\"typescript\":\"5\"}}",
                  "src/server.ts",
                  "app.listen(process.env.PORT)"),
              new Example(
                  "Next.js",
                  "package.json",
                  "{\"scripts\":{\"build\":\"next build\",\"start\":\"next start\"},\"dependencies\":{\"next\":\"16\"}}",
                  "pnpm-lock.yaml",
                  ""),
              new Example(
                  "Nuxt",
                  "package.json",
                  "{\"scripts\":{\"build\":\"nuxt build\"},\"dependencies\":{\"nuxt\":\"4\"}}",
                  "nuxt.config.ts",
                  ""),
              new Example(
                  "SvelteKit",
                  "package.json",
                  "{\"scripts\":{\"build\":\"vite build\"},\"devDependencies\":{\"@sveltejs/kit\":\"2\",\"vite\":\"7\"}}",
                  "svelte.config.js",
                  "import adapter from '@sveltejs/adapter-auto'"),
              new Example(
                  "React Router",
                  "package.json",
                  "{\"scripts\":{\"build\":\"react-router build\",\"start\":\"react-router-serve ./build/server/index.js\"},"
                      + "\"devDependencies\":{\"@react-router/dev\":\"7\"}}",
                  "react-router.config.ts",
                  "export default { ssr: true }"),
              new Example(
                  "NestJS",
                  "package.json",
                  "{\"scripts\":{\"build\":\"nest build\",\"start\":\"nest start\",\"start:prod\":\"node dist/main\"},"
                      + "\"dependencies\":{\"@nestjs/core\":\"11\"}}",
                  "src/main.ts",
                  ""),
              new Example(
                  "Hono with Bun",
                  "package.json",
                  "{\"scripts\":{\"start\":\"bun src/index.ts\"},\"dependencies\":{\"hono\":\"4\"}}",
                  "bun.lock",
                  "",
                  "src/index.ts",
                  "export default app"),
              new Example(
                  "Discord bot",
                  "package.json",
                  "{\"dependencies\":{\"discord.js\":\"14\"}}",
                  "index.js",
                  "client.login(process.env.TOKEN)")),
          new Group(
              "Python",
              new Example(
                  "FastAPI",
                  "main.py",
                  "from fastapi import FastAPI\napp = FastAPI()\n",
                  "pyproject.toml",
                  "[project]\nname = \"shop\"\ndependencies = [\"fastapi\", \"uvicorn\"]\n",
                  "uv.lock",
                  ""),
              new Example(
                  "Flask",
                  "app.py",
                  "from flask import Flask\napp = Flask(__name__)\n",
                  "requirements.txt",
                  "flask\n"),
              new Example(
                  "Flask with tasks of Celery",
                  "app.py",
                  "from flask import Flask\napp = Flask(__name__)\n",
                  "requirements.txt",
                  "flask\ncelery\n",
                  "tasks.py",
                  "from celery import Celery\ncelery = Celery('tasks')\n"),
              new Example(
                  "Django",
                  "manage.py",
                  "os.environ.setdefault('DJANGO_SETTINGS_MODULE', 'shop.settings')\n",
                  "poetry.lock",
                  "",
                  "pyproject.toml",
                  "[tool.poetry.dependencies]\ndjango = \"*\"\n",
                  "shop/settings.py",
                  "",
                  "shop/wsgi.py",
                  "application = get_wsgi_application()\n"),
              new Example(
                  "Streamlit",
                  "app.py",
                  "import streamlit as st\nst.title('Shop')\n",
                  "requirements.txt",
                  "streamlit\n"),
              new Example(
                  "Gradio",
                  "app.py",
                  "import gradio as gr\ngr.Interface(fn=str, inputs='text', outputs='text').launch()\n",
                  "requirements.txt",
                  "gradio\n"),
              new Example(
                  "MCP server",
                  "requirements.txt",
                  "fastmcp\n",
                  "server.py",
                  "from fastmcp import FastMCP\nmcp = FastMCP('shop')\nif __name__ == '__main__':\n    mcp.run()\n"),
              new Example(
                  "Telegram bot",
                  "Pipfile",
                  "[packages]\npython-telegram-bot = \"*\"\n",
                  "bot.py",
                  "from telegram.ext import Application\napp = Application.builder().token('').build()\napp.run_polling()\n")),
          new Group(
              "Go, Rust, Ruby and Java",
              new Example(
                  "Go",
                  "go.mod",
                  "module shop\nrequire github.com/gin-gonic/gin v1.11.0\n",
                  "go.sum",
                  "",
                  "main.go",
                  "package main\nfunc main() { gin.Default().Run() }\n"),
              new Example(
                  "Rust",
                  "Cargo.toml",
                  "[package]\nname = \"shop\"\n[dependencies]\naxum = \"0.8\"\n",
                  "src/main.rs",
                  "fn main() {}\n"),
              new Example(
                  "Ruby on Rails",
                  "Gemfile",
                  "gem 'rails'\ngem 'puma'\n",
                  "config/application.rb",
                  ""),
              new Example(
                  "Rack", "Gemfile", "gem 'sinatra'\ngem 'puma'\n", "config.ru", "run App\n"),
              new Example(
                  "Spring Boot with Maven",
                  "pom.xml",
                  """
                  <project><artifactId>shop</artifactId><version>1</version>
                  <parent><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-parent</artifactId></parent>
                  <dependencies><dependency><artifactId>spring-boot-starter-web</artifactId></dependency></dependencies>
                  <build><plugins><plugin><artifactId>spring-boot-maven-plugin</artifactId></plugin></plugins></build>
                  </project>
                  """,
                  "src/main/java/shop/Shop.java",
                  "class Shop { public static void main(String[] args) {} }"),
              new Example(
                  "Ktor with Gradle",
                  "build.gradle.kts",
                  """
                  plugins { application }
                  application { mainClass = "shop.MainKt" }
                  dependencies { implementation("io.ktor:ktor-server-netty:3") }
                  """,
                  "src/main/kotlin/Main.kt",
                  "")),
          new Group(
              "Sites",
              new Example("Ready-made pages", "index.html", "<h1>Shop</h1>"),
              new Example(
                  "Vite",
                  "index.html",
                  "",
                  "package.json",
                  "{\"scripts\":{\"build\":\"vite build\"},\"devDependencies\":{\"vite\":\"7\"}}"),
              new Example(
                  "Angular",
                  "angular.json",
                  "{\"projects\":{\"shop\":{\"architect\":{\"build\":{\"builder\":\"@angular/build:application\",\"options\":{}}}}}}",
                  "package.json",
                  "{\"scripts\":{\"start\":\"ng serve\",\"build\":\"ng build\"},\"dependencies\":{\"@angular/core\":\"20\"}}"),
              new Example(
                  "Astro",
                  "astro.config.mjs",
                  "export default defineConfig({})",
                  "package.json",
                  "{\"scripts\":{\"build\":\"astro build\"},\"dependencies\":{\"astro\":\"5\"}}"),
              new Example(
                  "Docusaurus",
                  "docusaurus.config.js",
                  "",
                  "package.json",
                  "{\"scripts\":{\"build\":\"docusaurus build\"},\"dependencies\":{\"@docusaurus/core\":\"3\"}}"),
              new Example("Hugo", "content/post.md", "", "hugo.toml", "title = 'Shop'\n"),
              new Example("Jekyll", "_config.yml", "title: Shop\n", "index.md", "")));

  @Test
  void thePageSaysWhatIsPlanned() throws IOException {
    var page = render();

    if (System.getProperty("docs.write") != null) {
      Files.createDirectories(PAGE.getParent());
      Files.writeString(PAGE, page);
    }

    assertThat(PAGE).hasContent(page);
  }

  private static String render() {
    return """
        # Recognized programs

        <!-- Generated: mvn -pl lib/deploy/source test -Dtest=LanguagesPageTest -Ddocs.write -->

        Each example lists the files that decide. `mandala agent plan FOLDER` shows the full plan.
        See [builds](builds.md#detection) for precedence.

        """
        + GROUPS.stream().map(LanguagesPageTest::section).collect(Collectors.joining("\n"))
        + "\n"
        + versions();
  }

  private static String section(Group group) {
    return "## %s\n\n| Files | Toolchain | Start |\n|---|---|---|\n".formatted(group.title())
        + group.examples().stream().map(LanguagesPageTest::row).collect(Collectors.joining());
  }

  private static String row(Example example) {
    var plan = BuildPlanner.plan(FilesOf.of(example.files()), "", PlanRequest.NONE);
    return "| %s: %s | %s | %s |\n"
        .formatted(example.title(), names(example), installation(plan), start(plan));
  }

  private static String names(Example example) {
    return IntStream.range(0, example.files().length)
        .filter(index -> index % 2 == 0)
        .mapToObj(index -> code(example.files()[index]))
        .collect(Collectors.joining(", "));
  }

  /** Without the version of the package manager, which changes more often than the rules. */
  private static String installation(BuildPlan plan) {
    String language = plan.language().title();
    return plan.packageManager()
        .map(manager -> manager.value().split(" ", 2)[0])
        .filter(manager -> !manager.equalsIgnoreCase(language))
        .map(manager -> language + ", " + manager)
        .orElse(language);
  }

  private static String start(BuildPlan plan) {
    if (plan.language() == Language.DOCKER) {
      return "as the Dockerfile says" + port(plan);
    }
    return plan.site()
        .map(LanguagesPageTest::site)
        .orElseGet(
            () ->
                plan.processes().stream()
                        .map(LanguagesPageTest::process)
                        .collect(Collectors.joining("; "))
                    + port(plan));
  }

  private static String process(Process process) {
    return code(process.command()) + (process.listens() ? "" : " (no port)");
  }

  private static String port(BuildPlan plan) {
    return plan.port().map(port -> ", port " + port.value()).orElse("");
  }

  private static String site(Site site) {
    return "serves " + (site.directory().isEmpty() ? "the folder" : code(site.directory()));
  }

  private static String code(String text) {
    return "`" + text.replace("|", "\\|") + "`";
  }

  private static String versions() {
    return "## Versions\n\n| Language | Versions | Default |\n|---|---|---|\n"
        + Arrays.stream(Language.values())
            .filter(language -> !language.versions().isEmpty())
            .map(
                language ->
                    "| %s | %s | %s |\n"
                        .formatted(
                            language.title(),
                            String.join(", ", language.versions()),
                            language.usualVersion()))
            .collect(Collectors.joining());
  }
}
