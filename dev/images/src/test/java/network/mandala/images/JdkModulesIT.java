package network.mandala.images;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JdkModulesIT {
  private static final Path TOOLS = Path.of(System.getProperty("java.home"), "bin");

  @TempDir Path folder;

  @Test
  void runtimesCanBeCutFromAJdkThatCameWithoutModuleFiles() throws Exception {
    var modules = folder.resolve("jmods").toString();
    var runtime = folder.resolve("runtime");

    run(TOOLS.resolve("java").toString(), "../../cluster/JdkModules.java", modules);

    run(
        TOOLS.resolve("jlink").toString(),
        "--module-path=" + modules,
        "--add-modules=java.sql,jdk.jcmd",
        "--output=" + runtime);
    assertThat(run(runtime.resolve("bin/java").toString(), "--list-modules"))
        .contains("java.sql@", "jdk.jcmd@")
        .doesNotContain("java.desktop@");
    assertThat(run(runtime.resolve("bin/jcmd").toString(), "-l")).isNotEmpty();
  }

  private static String run(String... command) throws Exception {
    var process = new ProcessBuilder(command).redirectErrorStream(true).start();
    var said = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(said).isZero();
    return said;
  }
}
