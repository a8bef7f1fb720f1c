package network.mandala.registry.sbom;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.code_intelligence.jazzer.mutation.annotation.NotNull;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import network.mandala.fuzz.Mutations;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.provider.MethodSource;

class PackageListsFuzzTest {
  @TempDir static Path folder;

  static List<String> inputs() {
    return List.of(
"""
Package: a
Name: a
Status: install ok installed
Version: 1:2
Architecture: all

P:a
V:1
ID=debian
""",
"""
{"name":"@a/b","version":"1","license":"MIT","packages":{"node_modules/a":{"version":"1","integrity":"sha512-YQ=="}}}
""",
        "\u00ff Go buildinf:\b\u0002\u0000\u0000\u0000\u0000\u0000\u0000\u0000\u0000\u0000\u0000\u0000\u0000\u0000\u0000\u0000\u0000\u0006go1.260ssssssssssssssssdep\ta.b/c\tv1.00\nssssssssssssssss");
  }

  @MethodSource("inputs")
  @FuzzTest
  void everyPackageHasAUrl(@NotNull String text) throws IOException {
    for (var name :
        List.of(
            "var/lib/dpkg/status",
            "lib/apk/db/installed",
            "etc/os-release",
            "a.dist-info/METADATA",
            "node_modules/a/package.json",
            "node_modules/.package-lock.json",
            "program")) {
      Files.createDirectories(folder.resolve(name).getParent());
      Files.write(folder.resolve(name), text.getBytes(StandardCharsets.ISO_8859_1));
    }
    for (var packages :
        List.of(
            SystemPackages.in(folder),
            PythonPackages.in(folder),
            NodePackages.in(folder.resolve("node_modules")),
            GoModules.in(folder.resolve("program")))) {
      packages.forEach(found -> assertThat(found.purl()).matches("pkg:\\S+"));
    }
  }

  @Test
  void holdsForSeededMutations() {
    Mutations.check(inputs(), this::everyPackageHasAUrl);
  }
}
