package network.mandala.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.classfile.ClassFile;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class StackMapsTest {
  @Test
  void picocliKeepsItsFilesAndEachClassIsCurrentAndValid(@TempDir Path folder) throws Exception {
    var jar =
        Path.of(CommandLine.class.getProtectionDomain().getCodeSource().getLocation().toURI());

    StackMaps.copy(jar, folder.resolve("copy.jar"));

    try (var original = new ZipFile(jar.toFile());
        var copy = new ZipFile(folder.resolve("copy.jar").toFile())) {
      assertThat(copy.stream().map(ZipEntry::getName))
          .containsExactlyInAnyOrderElementsOf(original.stream().map(ZipEntry::getName).toList());
      var classes =
          copy.stream().filter(file -> file.getName().matches("picocli/.*class")).toList();
      assertThat(classes).isNotEmpty();
      for (var file : classes) {
        var model = ClassFile.of().parse(copy.getInputStream(file).readAllBytes());
        assertThat(model.majorVersion())
            .as(file.getName())
            .isGreaterThanOrEqualTo(ClassFile.JAVA_8_VERSION);
        assertThat(ClassFile.of().verify(model)).as(file.getName()).isEmpty();
      }
    }
  }
}
