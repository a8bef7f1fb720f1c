package network.mandala.registry.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Kubernetes knows users by their numbers alone, and images mostly name them. */
class NumericUserTest {
  @TempDir private Path root;

  @BeforeEach
  void anImageWithUsers() throws IOException {
    Files.createDirectories(root.resolve("etc"));
    Files.writeString(
        root.resolve("etc/passwd"),
        "root:x:0:0:root:/root:/bin/bash\nnode:x:1000:1001::/home/node:/bin/bash\nbroken\nnobody:x:::\n");
    Files.writeString(root.resolve("etc/group"), "root:x:0:\nstaff:x:50:node\n");
  }

  @ParameterizedTest
  @CsvSource({
    "'', ''",
    "1000, 1000",
    "1000:50, 1000:50",
    "node, 1000:1001",
    "node:staff, 1000:50",
    "node:7, 1000:7",
    "1000:staff, 1000:50",
    "root, 0:0"
  })
  void isFoundInTheImage(String user, String number) throws IOException {
    assertThat(new NumericUser(root).of(user)).isEqualTo(number);
  }

  @ParameterizedTest
  @CsvSource({
    "app, /etc/passwd has no app",
    "nobody, /etc/passwd has no nobody",
    "node:app, /etc/group has no app"
  })
  void whoIsNotInTheImageIsNamed(String user, String words) {
    assertThatThrownBy(() -> new NumericUser(root).of(user))
        .isInstanceOf(NumericUser.UnknownUser.class)
        .hasMessageContaining("runs as " + user)
        .hasMessageContaining(words);
  }

  @Test
  void anImageWithoutAListOfUsersSaysSo(@TempDir Path empty) {
    assertThatThrownBy(() -> new NumericUser(empty).of("app"))
        .hasMessageContaining("/etc/passwd has no app");
  }
}
