package network.mandala.tests.e2e;

import static network.mandala.tests.e2e.CommandLine.mandala;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Folders that run at other hosts, pushed as they are. */
@Order(TestCluster.LONG_RUNNING)
class FirstPushIT {
  @RegisterExtension static final TestProject PROJECT = new TestProject("first");

  /** Of the local cluster, with one buildpack: it starts what a Procfile names. */
  private static final String BUILDER = "10.43.0.20:5000/mandala/buildpacks:1";

  @TempDir private Path folder;

  @Test
  void aProcfileStartsAWebServerAndItsWorker() {
    Sources.write(
        folder.resolve("Procfile"), "web: gunicorn tea.shop:app\nworker: python tea/orders.py\n");
    Sources.write(folder.resolve("requirements.txt"), "flask==3.1.2\ngunicorn==23.0.0\n");
    Sources.write(
        folder.resolve("tea/shop.py"),
        """
        from flask import Flask
        app = Flask(__name__)

        @app.get("/")
        def home():
            return "green or black"
        """);
    Sources.write(
        folder.resolve("tea/orders.py"),
        "import time\nprint('waiting for orders', flush=True)\nwhile True: time.sleep(1)\n");

    var pushed = push("tea").ok().lines().toList();

    Web.awaitWords(pushed.getFirst(), "green or black");
    assertThat(PROJECT.agent("tea-worker").get().getStatus().url()).isNull();
    TestCluster.await()
        .untilAsserted(
            () ->
                assertThat(mandala("agent", "logs", "tea-worker", "--project", PROJECT.name()).ok())
                    .contains("waiting for orders"));
  }

  @Test
  void aProgramOfAWorkspaceFindsThePackagesBesideIt() {
    Sources.write(folder.resolve("package.json"), "{\"workspaces\": [\"apps/*\", \"packages/*\"]}");
    Sources.write(
        folder.resolve("apps/till/package.json"),
        """
        {"name": "till", "version": "1.0.0", "scripts": {"start": "node ."}, "main": "till.js",
         "dependencies": {"coins": "*"}}
        """);
    Sources.write(
        folder.resolve("apps/till/till.js"),
        """
        const { change } = require('coins');
        require('node:http').createServer((q, a) => a.end(change)).listen(process.env.PORT);
        """);
    Sources.write(
        folder.resolve("packages/coins/package.json"),
        "{\"name\": \"coins\", \"version\": \"1.0.0\", \"main\": \"coins.js\"}");
    Sources.write(folder.resolve("packages/coins/coins.js"), "exports.change = 'two of fifty';");

    Web.awaitWords(push("till").ok(), "two of fifty");
  }

  @Test
  void aFolderOfPagesIsServed() {
    Sources.write(folder.resolve("index.html"), "<h1>Open until six</h1>");

    Web.awaitWords(push("pages").ok(), "Open until six");
  }

  @Test
  void buildpacksBuildWhatTheyKnowAndKeepTheirLayers() {
    Sources.write(folder.resolve("Procfile"), "web: node till.js\n");
    Sources.write(
        folder.resolve("till.js"),
        """
        require('node:http').createServer((q, a) => a.end(`open, built by ${process.env.BUILT_BY}`))
          .listen(process.env.PORT);
        """);
    Web.awaitWords(push("packs", "--builder", BUILDER).ok(), "open, built by a buildpack");

    Sources.write(folder.resolve("opening-hours.txt"), "nine to six");
    push("packs").ok();

    assertThat(mandala("agent", "build-log", "packs", "--project", PROJECT.name()).ok())
        .contains("There is a layer of an earlier build", "Raw sockets: 0");
  }

  @Test
  void aBuilderThatIsNoneIsToldSo() {
    Sources.write(folder.resolve("Procfile"), "web: node till.js\n");

    var refused = push("no-packs", "--builder", "10.43.0.20:5000/mandala/node:1");

    assertThat(refused.failed())
        .contains("BuildFailed", "mandala/node:1", "io.buildpacks.builder.metadata");
  }

  private CommandLine.Result push(String name, String... options) {
    var arguments =
        List.of("agent", "push", folder.toString(), "--project", PROJECT.name(), "--name", name);
    return mandala(Stream.concat(arguments.stream(), Stream.of(options)).toArray(String[]::new));
  }
}
