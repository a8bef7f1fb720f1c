package network.mandala.registry.image;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.code_intelligence.jazzer.mutation.annotation.NotNull;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import network.mandala.fuzz.Mutations;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.provider.MethodSource;

class NumericUserFuzzTest {
  @TempDir static Path folder;

  static List<String> inputs() {
    return List.of(
"""
app:staff
app:x:1000:1000::/:/bin/sh
staff:x:50:
""");
  }

  @MethodSource("inputs")
  @FuzzTest
  void theUserInTheFirstLineIsUnknownOrNumeric(@NotNull String text) throws IOException {
    var etc = Files.createDirectories(folder.resolve("etc"));
    var parts = text.split("\n", 2);
    for (var name : List.of("passwd", "group")) {
      Files.writeString(etc.resolve(name), parts[parts.length - 1]);
    }
    try {
      assertThat(new NumericUser(folder).of(parts[0])).matches("[0-9]*(:[0-9]*)?");
    } catch (NumericUser.UnknownUser refused) {
      assertThat(refused.getMessage()).isNotBlank();
    }
  }

  @Test
  void holdsForSeededMutations() {
    Mutations.check(inputs(), this::theUserInTheFirstLineIsUnknownOrNumeric);
  }
}
