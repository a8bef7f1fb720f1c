package network.mandala.source.detect.compiled;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import network.mandala.plan.BuildPlan;
import network.mandala.plan.PlanRefused;
import network.mandala.plan.PlanRequest;
import network.mandala.plan.Process;
import network.mandala.plan.Step;
import network.mandala.source.SourceFiles;
import network.mandala.source.testing.FilesOf;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GoRulesTest {
  private static final String MODULE = "module example.org/harbor/tides\n\ngo 1.23\n";
  private static final String WITH_GIN = MODULE + "\nrequire github.com/gin-gonic/gin v1.10.0\n";
  private static final String SERVER =
      """
      package main

      import ("net/http"; "os")

      func main() {
        http.ListenAndServe(":"+os.Getenv("PORT"), nil)
      }
      """;

  private static BuildPlan plan(SourceFiles files, PlanRequest request) {
    assertThat(new GoRules().recognize(files)).isTrue();
    return new GoRules().plan(files, request);
  }

  private static BuildPlan plan(String... namesAndTexts) {
    return plan(FilesOf.of(namesAndTexts), PlanRequest.NONE);
  }

  private static List<String> commands(BuildPlan plan) {
    return plan.steps().stream().map(Step::command).toList();
  }

  @Test
  void theProgramAtTheTopIsBuiltAndStarted() {
    var plan = plan("go.mod", WITH_GIN, "go.sum", "", "main.go", SERVER, "index.html", "");

    assertThat(commands(plan))
        .containsExactly("go mod download", "go build -buildvcs=false -o /deps/bin/server .");
    assertThat(plan.processes())
        .containsExactly(new Process("web", "/deps/bin/server", true, "go.mod"));
    assertThat(plan.port()).isEmpty();
    assertThat(plan.notes()).isEmpty();
  }

  @Test
  void onlyStandardPackagesNeedNoInstallation() {
    assertThat(commands(plan("go.mod", MODULE, "main.go", SERVER)))
        .containsExactly("go build -buildvcs=false -o /deps/bin/server .");
    assertThat(commands(plan("go.mod", WITH_GIN, "main.go", SERVER, "vendor/modules.txt", "")))
        .hasSize(1);
  }

  @Test
  void aMissingListOfChecksumsOrModuleIsMade() {
    assertThat(commands(plan("go.mod", WITH_GIN, "main.go", SERVER))).startsWith("go mod tidy");
    assertThat(commands(plan("main.go", SERVER))).startsWith("go mod init app && go mod tidy");
  }

  @ParameterizedTest
  @CsvSource({
    "cmd/api/main.go,                                      ./cmd/api",
    "'cmd/migrate/main.go cmd/server/main.go',             ./cmd/server",
    "'cmd/migrate/main.go cmd/tides/main.go cmd/api/x.go', ./cmd/tides",
    "'cmd/aaa/main.go app.go',                             .",
    "'examples/api/main.go src/run.go',                    ./src",
    "'tools/gen.go cmd/zoo/main.go',                       ./cmd/zoo",
  })
  void theLikeliestOfSeveralProgramsIsStarted(String mains, String built) {
    var files = new java.util.TreeMap<String, String>();
    files.put("go.mod", MODULE);
    for (String main : mains.split(" ")) {
      files.put(main, SERVER);
    }

    assertThat(commands(plan(FilesOf.map(files), PlanRequest.NONE)))
        .containsExactly("go build -buildvcs=false -o /deps/bin/server " + built);
  }

  @Test
  void aPersonCanChooseAnotherOne() {
    var files = FilesOf.of("go.mod", MODULE, "cmd/a/main.go", SERVER, "cmd/b/main.go", SERVER);

    assertThat(plan(files, PlanRequest.NONE).notes())
        .containsExactly("The program in cmd/a is started. There are others: cmd/b.");
    for (String entry : List.of("cmd/b", "./cmd/b/", "cmd/b/main.go")) {
      var plan = plan(files, PlanRequest.NONE.withEntry(entry, "--entry"));
      assertThat(commands(plan))
          .containsExactly("go build -buildvcs=false -o /deps/bin/server ./cmd/b");
      assertThat(plan.notes()).isEmpty();
    }
    assertThatThrownBy(() -> plan(files, PlanRequest.NONE.withEntry("cmd/c", "--entry")))
        .isInstanceOf(PlanRefused.class)
        .hasMessage(
            "--entry names cmd/c, where there is no Go file. Programs are in: cmd/a, cmd/b.");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "bin/tides               | go build -buildvcs=false -o bin/ . ./cmd/worker    | bin/tides",
        "bin/worker -v           | go build -buildvcs=false -o bin/ . ./cmd/worker    | bin/worker -v",
        "./bin/harbor            | go build -buildvcs=false -o bin/harbor .           | ./bin/harbor",
        "./tides                 | go build -buildvcs=false -o tides .                | ./tides",
        "/app/out                | go build -buildvcs=false -o out .                  | /app/out",
        "tides --port $PORT      | go build -buildvcs=false -o /deps/bin/ . ./cmd/worker | tides --port $PORT",
        "MODE=x exec bin/harbor  | go build -buildvcs=false -o bin/harbor .           | MODE=x exec bin/harbor",
        "go run main.go          | go build -buildvcs=false -o /deps/bin/server .     | /deps/bin/server",
        "go run ./cmd/worker -a  | go build -buildvcs=false -o /deps/bin/server ./cmd/worker | /deps/bin/server -a",
        "sh start.sh             | go build -buildvcs=false -o /deps/bin/server .     | sh start.sh",
        "./start.sh              | go build -buildvcs=false -o build/live .           | ./start.sh",
      })
  void aCommandFindsTheProgramWhereItLooks(String command, String build, String start) {
    var files =
        FilesOf.of(
            "go.mod",
            MODULE,
            "main.go",
            SERVER,
            "cmd/worker/main.go",
            SERVER,
            "start.sh",
            "#!/bin/sh\nset -e\nexec ./build/live\n");
    var plan = plan(files, PlanRequest.NONE.withCommand(command, "Procfile"));

    assertThat(commands(plan)).containsExactly(build);
    assertThat(plan.processes()).containsExactly(new Process("web", start, true, "Procfile"));
  }

  @Test
  void anotherBuildCommandIsRunAsItIs() {
    var files = FilesOf.of("go.mod", MODULE, "main.go", SERVER);
    var own = PlanRequest.NONE.withBuildCommand("go build -tags live -o out .", "render.yaml");

    assertThat(commands(plan(files, own))).containsExactly("go build -tags live -o out .");
    assertThat(plan(files, own).processes().getFirst().command()).isEqualTo("./out");
    assertThat(commands(plan(files, own.withCommand("./out", "render.yaml")))).hasSize(1);
    assertThat(commands(plan(files, PlanRequest.NONE.withBuildCommand("make css", "--build"))))
        .containsExactly("make css", "go build -buildvcs=false -o /deps/bin/server .");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      nullValues = "-",
      value = {
        "http.ListenAndServe(\":3000\", nil)             | 3000",
        "r.Run(\":8081\")                                | 8081",
        "e.Logger.Fatal(e.Start(\":1323\"))              | 1323",
        "s := &http.Server{Addr: \"0.0.0.0:9000\"}       | 9000",
        "port := flag.Int(\"port\", 4000, \"\")          | 4000",
        "r.Run()                                         | -",
        "p := os.Getenv(\"PORT\"); x(\":8080\")          | -",
        "redis.Options{Addr: \"localhost:6379\"}         | -",
      })
  void aPortThatIsWrittenOutIsKnown(String line, Integer port) {
    var plan = plan("go.mod", MODULE, "main.go", "package main\nfunc main() {\n" + line + "\n}");

    assertThat(plan.port().map(found -> found.value()))
        .isEqualTo(java.util.Optional.ofNullable(port));
  }

  @Test
  void anAddressThatNobodyReachesIsANote() {
    assertThat(
            plan(
                    "go.mod",
                    MODULE,
                    "main.go",
                    "package main\nfunc main() { router.Run(\"localhost:8080\") }")
                .notes())
        .containsExactly(
            "main.go listens on localhost, which delays each start. Let it listen on 0.0.0.0.");
  }

  @Test
  void aBotDoesNotListen() {
    var plan =
        plan(
            "go.mod", MODULE + "require github.com/bwmarrin/discordgo v0.28.1",
            "go.sum", "",
            "main.go", "package main\nfunc main() { session.Open(); select {} }");

    assertThat(plan.processes())
        .containsExactly(new Process("worker", "/deps/bin/server", false, "go.mod"));
  }

  @Test
  void aLibraryIsRefused() {
    assertThatThrownBy(() -> plan("go.mod", MODULE, "tides.go", "package tides"))
        .isInstanceOf(PlanRefused.class)
        .hasMessageContaining("nothing to start");
  }

  @Test
  void aWorkspaceBuildsItsModulesFromTheTop() {
    var plan = plan("go.work", "go 1.23\nuse ./web", "web/go.mod", MODULE, "web/main.go", SERVER);

    assertThat(commands(plan))
        .containsExactly("go mod download", "go build -buildvcs=false -o /deps/bin/server ./web");
  }

  @Test
  void aCommandThatCompilesFirstIsTakenApart() {
    var plan =
        plan(
            FilesOf.of("go.mod", MODULE, "cmd/api/main.go", SERVER),
            PlanRequest.NONE.withCommand(
                "go build -o bin/api ./cmd/api && ./bin/api -port $PORT", "Procfile"));

    assertThat(commands(plan)).containsExactly("go build -o bin/api ./cmd/api");
    assertThat(plan.processes().getFirst().command()).isEqualTo("./bin/api -port $PORT");
  }
}
