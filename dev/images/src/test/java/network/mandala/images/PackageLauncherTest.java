package network.mandala.images;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How the package's launcher keeps its class cache. Java is a script that prints its arguments. */
@Timeout(300)
class PackageLauncherTest {
  private static final String JAVA =
      """
      #!/bin/sh
      here=$(dirname "$0")
      for word; do
        case $word in
          -XX:+PrintFlagsFinal) echo "size_t MaxHeapSize = ${HEAP:-1073741824} {product}"; exit ;;
          -XX:AOTCacheOutput=*)
            echo "$@" >>"$here/trainings"
            while [ -e "$here/slow" ]; do sleep 0.1; done
            echo classes >"${word#*=}"
            exec test ! -e "$here/fails" ;;
        esac
      done
      echo "$@"
      """;
  private static final String WITH_CACHE = "-XX:AOTCache=";

  @TempDir Path folder;
  private Path home;
  private Path bin;
  private Path caches;

  @BeforeEach
  void unpack() throws IOException {
    home = folder.resolve("a package");
    bin = Files.createDirectories(home.resolve("runtime/bin"));
    caches = folder.resolve("a cache/classes");
    Files.copy(Path.of("../package/launcher.sh"), home.resolve("mandala"));
    Files.copy(
        Path.of("../package/java.sh"),
        Files.createDirectory(home.resolve("share")).resolve("java.sh"));
    Files.writeString(Files.createDirectory(home.resolve("lib")).resolve("mandala-cli-1.jar"), "1");
    assertThat(Files.writeString(bin.resolve("java"), JAVA).toFile().setExecutable(true)).isTrue();
  }

  @Test
  void commandsDoNotWaitForTheOneTrainingAndLaterOnesUseItsCache() throws Exception {
    Files.createFile(bin.resolve("slow"));

    assertThat(run(Map.of())).doesNotContain(WITH_CACHE);
    while (!Files.exists(bin.resolve("trainings"))) {
      Thread.sleep(50);
    }
    assertThat(run(Map.of())).doesNotContain(WITH_CACHE);
    Files.delete(bin.resolve("slow"));
    awaitCaches(1);

    assertThat(run(Map.of())).contains(WITH_CACHE + caches);
    assertThat(Files.readAllLines(bin.resolve("trainings"))).hasSize(1);
  }

  @Test
  void aCommandThatMovesDataIsNotKeptFromTheOptimizingCompilerByItsClassCache() throws Exception {
    var options = home.toRealPath().resolve("share/optimizing.options");
    Files.copy(Path.of("../package/optimizing.options"), options);

    var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    var arguments = output(home.resolve("mandala").toString(), "model", "push");
    var flags = output(java, "@" + options, "-XX:+PrintFlagsFinal", "-version");

    assertThat(arguments).contains("@" + options).doesNotContain("TieredStopAtLevel");
    assertThat(flags).containsPattern("AOTReplayTraining += false +.diagnostic. .command line.");
  }

  private static String output(String... command) throws IOException {
    var process = new ProcessBuilder(command).redirectErrorStream(true);
    process.environment().put("CI", "true"); // It then makes no class cache.
    return new String(process.start().getInputStream().readAllBytes(), UTF_8);
  }

  @Test
  void theOwnJarComesFirstSoThatItResolvesNamesBelowLocalhost() throws Exception {
    var classPath = "-cp %1$s/lib/mandala-cli-1.jar:%1$s/lib/* ".formatted(home.toRealPath());

    assertThat(run(Map.of())).contains(classPath);

    awaitCaches(1);
    assertThat(bin.resolve("trainings")).content().contains(classPath);
  }

  @Test
  void otherJarsGetACacheOfTheirOwn() throws Exception {
    run(Map.of());
    awaitCaches(1);
    Files.writeString(home.resolve("lib/mandala-cli-1.jar"), "newer");

    assertThat(run(Map.of())).doesNotContain(WITH_CACHE);

    awaitCaches(2);
  }

  @Test
  void whatAFailedTrainingWroteIsNotUsed() throws Exception {
    Files.createFile(bin.resolve("fails"));
    run(Map.of());
    awaitCaches(1);

    assertThat(run(Map.of())).doesNotContain(WITH_CACHE);
  }

  @Test
  void aSmallMachineDoesNotTrain() throws Exception {
    run(Map.of("HEAP", "134217728"));
    awaitCaches(1);

    assertThat(bin.resolve("trainings")).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource({"MANDALA_CACHE, /dev/null/cache", "JAVA_TOOL_OPTIONS, -Xshare:off"})
  void itRunsWithoutACacheThatCannotBeUsed(String variable, String value) throws Exception {
    run(Map.of());
    awaitCaches(1);

    assertThat(run(Map.of(variable, value))).doesNotContain(WITH_CACHE);
  }

  /** Java's arguments, after checking that the launcher says nothing itself. */
  private String run(Map<String, String> environment) throws Exception {
    var builder =
        new ProcessBuilder("sh", home.resolve("mandala").toString(), "agent", "list")
            .redirectErrorStream(true);
    builder.environment().keySet().retainAll(List.of("PATH"));
    builder.environment().put("MANDALA_CACHE", caches.getParent().toString());
    builder.environment().putAll(environment);
    var process = builder.start();
    var output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    assertThat(output).hasLineCount(1).endsWith("cli.Main agent list\n");
    return output;
  }

  private void awaitCaches(int count) throws InterruptedException {
    while (true) {
      var names = caches.toFile().list();
      if (names != null
          && names.length == count
          && List.of(names).stream().allMatch(name -> name.endsWith(".aot"))) {
        return;
      }
      Thread.sleep(50);
    }
  }
}
