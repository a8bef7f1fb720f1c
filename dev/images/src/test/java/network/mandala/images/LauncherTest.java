package network.mandala.images;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What {@code ./mandala} does before the command itself runs. Compiling, building images and
 * starting the cluster are scripts of the test, which note that they ran.
 */
class LauncherTest {
  private static final String NOTE =
      "#!/usr/bin/env bash\necho \"$(basename \"$0\") $*\" >>\"$NOTES\"\n";

  @TempDir Path folder;
  private Path checkout;

  @BeforeEach
  void makeCheckout() throws Exception {
    checkout = Files.createDirectories(folder.resolve("checkout"));
    var repository = Path.of("../..").toRealPath();
    for (var file :
        List.of(
            "mandala",
            "pom.xml",
            "cluster/lib.sh",
            "cluster/java.sh",
            "dev/images/compiled.sh",
            "cluster/jobs.sh")) {
      Files.createDirectories(checkout.resolve(file).getParent());
      Files.copy(repository.resolve(file), checkout.resolve(file));
    }
    for (var module :
        """
        cli/tenant cli/admin standalone/mesh-host standalone/peer crds lib/money/ledger cluster dev/suite
        services/builder services/activator services/bridge services/gateway services/market
        operator billing webhook runner-image dev/images
        """
            .strip()
            .split("\\s+")) {
      Files.createDirectories(checkout.resolve(module).resolve("src/main"));
      Files.writeString(checkout.resolve(module).resolve("pom.xml"), "");
    }
    script("dev/images/compile.sh", NOTE + compiled());
    script("dev/images/build.sh", NOTE);
    script("cluster/start.sh", NOTE);
    script("cluster/packages.sh", "");
    script("cluster/go.sh", "find_go() { echo /opt/go/bin; }\n");
    script("cluster/conda.sh", "find_npm() { :; }\n");
    // RequirementsTest has the real one.
    script("cluster/requirements.sh", "is_root() { :; }; check_requirements() { :; }\n");
    script("jdk/bin/javac", "");
    script("jdk/bin/jlink", "");
    script("bin/mvn", "#!/bin/sh\necho Apache Maven 3.10.3\n");
    script("jdk/bin/java", "#!/bin/sh\nfor last; do :; done\necho \"command: $last\"\n");
    Files.writeString(checkout.resolve("jdk/release"), "JAVA_VERSION=\"25.0.1\"\n");
  }

  /** What the real one leaves for the launcher. */
  private static String compiled() {
    return """
        . "$(dirname "$0")/../../cluster/lib.sh"
        . "$(dirname "$0")/../../cluster/java.sh"
        . "$(dirname "$0")/compiled.sh"
        find_jdk
        mkdir -p "$(cli_folder)" "$(processes_folder)"
        touch "$(cli_folder)"/{cli.classpath,cli.hash}
        if [ "$*" != cli ]; then touch "$(processes_folder)/operator.hash"; fi
        """;
  }

  @Test
  void theLocalClusterStartsWhileMavenCompiles() throws Exception {
    script(
        "dev/images/compile.sh",
        NOTE + "until grep -q start.sh \"$NOTES\"; do sleep 0.1; done\n" + compiled());

    var run = run(Map.of(), "up");

    assertThat(run.text()).endsWith("command: up\n");
    assertThat(run.exitCode()).isZero();
    assertThat(notes())
        .contains("start.sh ", "compile.sh images operator builder cli")
        .contains("build.sh --layouts operator builder");
  }

  @Test
  void nothingIsStartedAheadWhenNothingHasChanged() throws Exception {
    run(Map.of(), "up");
    Files.delete(folder.resolve("notes"));

    assertThat(run(Map.of(), "up").text()).isEqualTo("command: up\n");

    assertThat(folder.resolve("notes")).doesNotExist();
  }

  @Test
  void aCacheThatWasMovedCompilesAgain() throws Exception {
    run(Map.of(), "status");
    var moved = Files.move(folder.resolve("cache"), folder.resolve("moved"));

    run(Map.of("MANDALA_CACHE", moved.toString()), "status");

    assertThat(notes()).containsExactly("compile.sh cli", "compile.sh cli");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "up --help",
        "test",
        "test --unit",
        "up --context mine",
        "up --context=mine",
        "agent push up"
      })
  void whatInstallsNothingHereCompilesTheCommandLineOnly(String arguments) throws Exception {
    assertThat(run(Map.of(), arguments.split(" ")).exitCode()).isZero();

    assertThat(notes()).containsExactly("compile.sh cli");
  }

  @ParameterizedTest
  @ValueSource(strings = {"up --cluster docker", "up --cluster=docker"})
  void anotherClusterOfThisCheckoutNeedsImagesToo(String arguments) throws Exception {
    assertThat(run(Map.of(), arguments.split(" ")).exitCode()).isZero();

    assertThat(notes()).containsExactly("compile.sh images operator builder cli");
  }

  @Test
  void aClusterThatKubeconfigNamesIsMeant() throws Exception {
    run(Map.of("KUBECONFIG", "/home/me/work.kubeconfig"), "up");
    assertThat(notes()).containsExactly("compile.sh cli");

    run(Map.of("KUBECONFIG", folder.resolve("state/pki/admin.kubeconfig").toString()), "up");
    assertThat(notes()).contains("start.sh ");
  }

  @Test
  void whenTheClusterDoesNotStartMavenIsStoppedAndTheReasonIsSaidLast() throws Exception {
    script("dev/images/compile.sh", NOTE + "echo $$ >\"$NOTES.pid\"; sleep 600\n");
    script(
        "cluster/start.sh",
        "until [ -s \"$NOTES.pid\" ]; do sleep 0.1; done\n"
            + "echo 'mandala: port 8080 is taken' >&2; echo 'taking it back' >&2; exit 1\n");

    var run = run(Map.of(), "up");

    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.text()).endsWith("taking it back\nmandala: port 8080 is taken\n");
    assertThat(ProcessHandle.of(Long.parseLong(pidOfCompiler()))).isEmpty();
  }

  @Test
  void whoInterruptsItEndsBoth() throws Exception {
    script("dev/images/compile.sh", "echo $$ >\"$NOTES.pid\"; sleep 600\n");
    script(
        "cluster/start.sh",
        "trap 'echo all taken back' EXIT; touch \"$NOTES.started\"; sleep 600\n");
    var process = start(Map.of(), "up");
    while (!Files.exists(folder.resolve("notes.started")) || pidOfCompiler().isEmpty()) {
      Thread.sleep(50);
    }

    process.destroy();

    assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
    assertThat(Files.readString(folder.resolve("output"))).contains("all taken back");
    assertThat(ProcessHandle.of(Long.parseLong(pidOfCompiler()))).isEmpty();
  }

  @Test
  void testsGetTheirOwnKeysAndTheMirrorsOfTheDeveloper() throws Exception {
    script("config/mandala/key", "");
    script("config/pip/pip.conf", "");
    script("jdk/bin/java", "#!/bin/sh\ncd \"$XDG_CONFIG_HOME\" && echo files: */*\n");
    var environment = Map.of("XDG_CONFIG_HOME", checkout.resolve("config").toString());

    assertThat(run(environment, "test").text()).endsWith("files: pip/pip.conf\n");
    assertThat(run(environment, "status").text()).endsWith("files: mandala/key pip/pip.conf\n");
  }

  @Test
  void sourcesThatThisUserCannotWriteToAreCompiledInACopy() throws Exception {
    script("dev/images/compile.sh", Files.readString(Path.of("compile.sh")));
    script("operator/target/of-root", "");
    script(
        "bin/mvn",
        """
        #!/bin/sh
        [ "$1" != --version ] || exec echo Apache Maven 3.10.3
        echo "[ERROR] in $PWD with" operator/*; exit 1
        """);
    // Root can write anywhere, so this answers in its place.
    script(
        "bin/find",
        """
        #!/bin/sh
        case "$*" in *-writable*) echo "$LOCKED" ;; *) PATH=${PATH#*checkout/bin:} exec find "$@" ;; esac
        """);

    assertThat(run(Map.of(), "version").text()).contains("/checkout with ");
    assertThat(run(Map.of("LOCKED", "operator/target"), "version").text())
        .contains("/cache/sources with operator/pom.xml operator/src (");
  }

  private record Run(int exitCode, String text) {}

  private Run run(Map<String, String> environment, String... arguments) throws Exception {
    var process = start(environment, arguments);
    return new Run(process.waitFor(), Files.readString(folder.resolve("output"), UTF_8));
  }

  private Process start(Map<String, String> environment, String... arguments) throws IOException {
    var command = new ArrayList<>(List.of("bash", checkout.resolve("mandala").toString()));
    command.addAll(List.of(arguments));
    var builder =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("output").toFile());
    builder.environment().remove("KUBECONFIG");
    builder.environment().put("JAVA_HOME", checkout.resolve("jdk").toString());
    builder.environment().put("MANDALA_CACHE", folder.resolve("cache").toString());
    builder.environment().put("MANDALA_STATE", folder.resolve("state").toString());
    builder
        .environment()
        .merge("PATH", checkout.resolve("bin") + ":", (path, first) -> first + path);
    builder.environment().put("NOTES", folder.resolve("notes").toString());
    builder.environment().putAll(environment);
    return builder.start();
  }

  private List<String> notes() throws IOException {
    return Files.readAllLines(folder.resolve("notes"));
  }

  /** Empty before it has started. */
  private String pidOfCompiler() throws IOException {
    var file = folder.resolve("notes.pid");
    return Files.exists(file) ? Files.readString(file).strip() : "";
  }

  private void script(String name, String text) throws IOException {
    var file = checkout.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }
}
