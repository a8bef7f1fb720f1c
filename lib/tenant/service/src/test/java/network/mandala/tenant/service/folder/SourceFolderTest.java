package network.mandala.tenant.service.folder;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import network.mandala.plan.Deployed;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.request.ProgramChoice;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SourceFolderTest {
  @Test
  void aPlanNamesAWrongIgnoreRule(@TempDir Path folder) throws IOException {
    Files.writeString(folder.resolve("index.js"), "");
    Files.writeString(folder.resolve(".mandalaignore"), "[z-a]");

    assertThatThrownBy(() -> SourceFolder.of(folder).plan(ProgramChoice.NONE))
        .isInstanceOf(TenantError.class)
        .hasMessageStartingWith("The line \"[z-a]\" of .mandalaignore is not a valid pattern");
  }

  @Test
  void aPlanNamesIgnoreRulesThatNeedTooMuchWork(@TempDir Path folder) throws IOException {
    Files.writeString(folder.resolve(".mandalaignore"), "*.md\n*[" + "a".repeat(100_000) + "]x");
    for (int number = 0; number < 200; number++) {
      Files.writeString(folder.resolve("install-" + "a".repeat(200) + number + ".md"), "");
    }

    assertThatThrownBy(
            () -> SourceFolder.of(folder).plan("shop", ProgramChoice.NONE, Deployed.NOTHING))
        .isInstanceOf(TenantError.class)
        .hasMessageStartingWith(".mandalaignore has too many patterns");
  }
}
