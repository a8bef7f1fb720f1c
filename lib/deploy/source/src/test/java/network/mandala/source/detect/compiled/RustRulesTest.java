package network.mandala.source.detect.compiled;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mandala.plan.BuildPlan;
import network.mandala.plan.Found;
import network.mandala.plan.PlanRefused;
import network.mandala.plan.PlanRequest;
import network.mandala.plan.Process;
import network.mandala.plan.Step;
import network.mandala.source.SourceFiles;
import network.mandala.source.testing.FilesOf;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RustRulesTest {
  private static final String CRATE = "[package]\nname = \"tides\"\nedition = \"2021\"\n";
  private static final String AXUM = CRATE + "[dependencies]\naxum = \"0.8\"\n";

  private static BuildPlan plan(SourceFiles files, PlanRequest request) {
    assertThat(new RustRules().recognize(files)).isTrue();
    return new RustRules().plan(files, request);
  }

  private static BuildPlan plan(String... namesAndTexts) {
    return plan(FilesOf.of(namesAndTexts), PlanRequest.NONE);
  }

  private static List<String> commands(BuildPlan plan) {
    return plan.steps().stream().map(Step::command).toList();
  }

  private static String built(String options, String name, String folder) {
    return "cargo build --release --target-dir /tools/target "
        + ("%s && mkdir -p %s && cp /tools/target/release/%s %s")
            .formatted(options, folder, name, folder);
  }

  @Test
  void theProgramOfThePackageIsBuiltOutsideOfItsFolder() {
    var plan = plan("Cargo.toml", AXUM, "Cargo.lock", "", "src/main.rs", "");

    assertThat(commands(plan))
        .containsExactly("cargo fetch", built("--bin tides", "tides", "/deps/bin/"));
    assertThat(plan.processes())
        .containsExactly(new Process("web", "/deps/bin/tides", true, "Cargo.toml"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "default-run = 'mail'            | src/main.rs src/bin/mail.rs          | mail",
        "''                              | src/main.rs src/bin/mail.rs          | tides",
        "''                              | src/bin/mail.rs src/bin/api/main.rs  | api",
        "[[bin]]\\nname = 'live'          | src/main.rs                          | live",
        "[[bin]]\\nname='x'\\npath='x.rs'  | x.rs src/lib.rs                      | x",
      })
  void cargosOwnRulesNameThePrograms(String more, String sources, String started) {
    var files = new java.util.TreeMap<>(Map.of("Cargo.toml", CRATE + more.replace("\\n", "\n")));
    for (String source : sources.split(" ")) {
      files.put(source, "");
    }

    assertThat(plan(FilesOf.map(files), PlanRequest.NONE).processes().getFirst().command())
        .isEqualTo("/deps/bin/" + started);
  }

  @Test
  void aWorkspaceBuildsTheMemberThatIsAProgram() {
    var files =
        FilesOf.of(
            "Cargo.toml", "[workspace]\nmembers = ['crates/*']",
            "crates/api/Cargo.toml", AXUM.replace("tides", "tides-api"),
            "crates/api/src/main.rs", "",
            "crates/cli/Cargo.toml", CRATE.replace("tides", "tides-cli"),
            "crates/cli/src/main.rs", "",
            "crates/core/Cargo.toml", CRATE,
            "crates/core/src/lib.rs", "");
    var plan = plan(files, PlanRequest.NONE);

    assertThat(commands(plan))
        .endsWith(built("--package tides-api --bin tides-api", "tides-api", "/deps/bin/"));
    assertThat(plan.notes())
        .containsExactly("The program tides-api is started. There are others: tides-cli.");
    assertThat(
            plan(files, PlanRequest.NONE.withEntry("crates/cli", "--entry"))
                .processes()
                .getFirst()
                .command())
        .isEqualTo("/deps/bin/tides-cli");
    assertThatThrownBy(() -> plan(files, PlanRequest.NONE.withEntry("crates/core", "--entry")))
        .isInstanceOf(PlanRefused.class)
        .hasMessageContaining("tides-api, tides-cli");
  }

  @Test
  void aDollarSignInAProgramsNameIsNoGroupReference() {
    var files = FilesOf.of("Cargo.toml", CRATE, "src/bin/a$9.rs", "");
    var plan = plan(files, PlanRequest.NONE.withCommand("cargo run", "Procfile"));

    assertThat(plan.processes().getFirst().command()).contains("a$9");
  }

  @ParameterizedTest
  @CsvSource({
    "crates/c++,    crates/c++",
    "api (old,      api (old",
    "crates/ap?,    crates/api",
    "crates/[!x]pi, crates/api",
    "crates/**/api, crates/api",
    "crates/api.*,  crates/api.old",
  })
  void readsAMemberAsAGlob(String member, String folder) {
    var plan =
        plan(
            "Cargo.toml",
            "[workspace]\nmembers = ['" + member + "']",
            folder + "/Cargo.toml",
            AXUM,
            folder + "/src/main.rs",
            "");

    assertThat(plan.processes().getFirst().command()).isEqualTo("/deps/bin/tides");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "./target/release/tides -v  | tides | ./target/release/ | ./target/release/tides -v",
        "/app/bin/mail              | mail  | /app/bin/         | /app/bin/mail",
        "tides                      | tides | /deps/bin/        | tides",
        "cargo run --release        | tides | /deps/bin/        | /deps/bin/tides",
        "A=1 cargo run --bin mail -- -v | mail | /deps/bin/     | A=1 /deps/bin/mail -v",
        "sh run.sh                  | tides | /deps/bin/        | sh run.sh",
      })
  void aCommandFindsTheProgramWhereItLooks(
      String command, String program, String folder, String start) {
    var files = FilesOf.of("Cargo.toml", AXUM, "src/main.rs", "", "src/bin/mail.rs", "");
    var plan = plan(files, PlanRequest.NONE.withCommand(command, "Procfile"));

    assertThat(commands(plan)).endsWith(built("--bin " + program, program, folder));
    assertThat(plan.processes()).containsExactly(new Process("web", start, true, "Procfile"));
  }

  @Test
  void anotherBuildCommandSharesWhatIsCompiled() {
    var files = FilesOf.of("Cargo.toml", AXUM, "src/main.rs", "");
    var request =
        PlanRequest.NONE
            .withBuildCommand("cargo build --release", "render.yaml")
            .withCommand("./target/release/tides", "render.yaml");

    assertThat(commands(plan(files, request)))
        .containsExactly(
            "cargo fetch",
            "export CARGO_TARGET_DIR=/tools/target\ncargo build --release",
            built("--bin tides", "tides", "./target/release/"));
  }

  @Test
  void rocketIsToldWhereToListen() {
    var plan = plan("Cargo.toml", CRATE + "[dependencies]\nrocket = '0.5'", "src/main.rs", "");

    assertThat(plan.environment()).containsEntry("ROCKET_ADDRESS", "0.0.0.0");
    assertThat(plan.processes().getFirst().command())
        .isEqualTo("export ROCKET_PORT=$PORT && exec /deps/bin/tides");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      nullValues = "-",
      value = {
        "TcpListener::bind(\"0.0.0.0:3000\").await    | 3000 | false",
        "HttpServer::new(x).bind((\"127.0.0.1\", 8080)) | 8080 | true",
        "SocketAddr::from(([0, 0, 0, 0], 4000))       | 4000 | false",
        "SocketAddr::from(([127, 0, 0, 1], 4000))     | 4000 | true",
        "let p = env::var(\"PORT\"); x(\"0.0.0.0:80\") | -    | false",
      })
  void aPortThatIsWrittenOutIsKnown(String line, Integer port, boolean onlyLocal) {
    var plan = plan("Cargo.toml", AXUM, "src/main.rs", line);

    assertThat(plan.port().map(Found::value)).isEqualTo(Optional.ofNullable(port));
    assertThat(plan.notes()).hasSize(onlyLocal ? 1 : 0);
  }

  @Test
  void aBotDoesNotListen() {
    assertThat(
            plan("Cargo.toml", CRATE + "[dependencies]\nserenity = '0.12'", "src/main.rs", "")
                .processes())
        .containsExactly(new Process("worker", "/deps/bin/tides", false, "Cargo.toml"));
  }

  @Test
  void aLibraryAndABrokenManifestAreRefused() {
    assertThatThrownBy(() -> plan("Cargo.toml", CRATE, "src/lib.rs", ""))
        .isInstanceOf(PlanRefused.class)
        .hasMessageContaining("describes a library");
    assertThatThrownBy(() -> plan("Cargo.toml", "[package", "src/main.rs", ""))
        .isInstanceOf(PlanRefused.class)
        .hasMessageStartingWith("Cargo.toml, line 1");
  }
}
