package network.mandala.tests.e2e;

import static network.mandala.tests.e2e.CommandLine.mandala;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import network.mandala.crds.agent.BuildStatus;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** A push that changes only the program's own files. */
@Isolated("a busy operator leaves the build to a pod")
class ChangedLineIT {

  @RegisterExtension static final TestProject PROJECT = new TestProject("changed-line");

  @TempDir private Path folder;

  @Test
  void itNeedsNoPodAndGivesTheImageThatAPodGives() throws IOException {
    push("app", "first");
    assertThat(build("app").job()).isNotNull();

    Web.awaitWords(push("app", "second"), "second nonroot");

    assertThat(build("app").job()).isNull();
    assertThat(mandala("agent", "build-log", "app", "--project", PROJECT.name()).ok())
        .contains(digest("app"));
    push("twin", "second");
    assertThat(build("twin").job()).isNotNull();
    assertThat(digest("twin")).isEqualTo(digest("app"));
  }

  private String push(String agent, String words) throws IOException {
    Files.writeString(
        folder.resolve("index.js"),
        """
        const words = '%s ' + require('os').userInfo().username;
        require('http').createServer((_, response) => response.end(words)).listen(process.env.PORT);
        """
            .formatted(words));
    return mandala("agent", "push", folder.toString(), "--project", PROJECT.name(), "--name", agent)
        .ok();
  }

  private static BuildStatus build(String agent) {
    return PROJECT.agent(agent).get().getStatus().build();
  }

  private static String digest(String agent) {
    return build(agent).image().replaceFirst(".*@", "");
  }
}
