package network.mandala.suite;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogFollowerTest {
  @Test
  void eachWholeLineOfThisRunIsHandedOnOnce(@TempDir Path folder) throws IOException {
    var log = Files.writeString(folder.resolve("log"), "an earlier run\n");
    var lines = new ArrayList<String>();

    try (var follower = LogFollower.start(log, lines::add)) {
      Files.writeString(log, "één\ntw", APPEND);
      follower.poll();
      Files.writeString(log, "o\n", APPEND);
    }

    assertThat(lines).containsExactly("één", "two");
  }
}
