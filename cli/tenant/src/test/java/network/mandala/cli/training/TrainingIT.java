package network.mandala.cli.training;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrainingIT {
  /** A command that ended early would leave its classes out of the cache, and nobody would see. */
  @Test
  void itsCommandsGetTheirAnswersAndAPushReachesItsUrl(@TempDir Path folder) throws Exception {
    var out = new StringWriter();

    var codes = Training.run(folder, new PrintWriter(out));

    assertThat(codes).as(out.toString()).containsExactly(0, 0, 0, 0, 0, 0, 0, 0, 1);
    assertThat(out.toString())
        .contains(
            "https://shop.demo.example.com", "pushed 2 files", "\nhttp://127.0.0.1:", "nobody");
  }
}
