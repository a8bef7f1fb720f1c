package network.mandala.admin.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import network.mandala.terminal.file.Checkout;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackgroundInstallTest {
  @TempDir private Path root;

  private BackgroundInstall completion;

  @BeforeEach
  void prepare() {
    completion = new BackgroundInstall(new Checkout(root, root.resolve("cache")));
  }

  @Test
  void goesOnInTheBackgroundUntilItIsStopped() throws IOException {
    launcher("sleep 60 & wait");

    completion.start(List.of());

    assertThat(completion.isRunning()).isTrue();
    assertThat(completion.part())
        .hasValueSatisfying(part -> assertThat(part.state()).startsWith("still being made"));
    completion.stop();
    assertThat(completion.isRunning()).isFalse();
  }

  @Test
  void saysWhyItFailedUntilSomebodyElseDidItsWork() throws IOException {
    Files.createDirectories(completion.log().getParent());
    Files.writeString(
        completion.log(), "[  0:01] making images\nmandala: the disk is full\nsee above\n");

    assertThat(completion.part())
        .contains(
            StatusLine.unhealthy("models, databases, metrics", "the disk is full", "mandala up"));

    completion.forgetProblem();
    assertThat(completion.part()).isEmpty();
  }

  @Test
  void runsAtALowPriorityAndSaysWhatIsLeft() throws IOException {
    launcher("echo \"nice $(nice) $3\"; echo '" + BackgroundInstall.Stage.AUTOSCALING.line() + "'");

    completion.start(List.of("--set=a=$b c"));

    await().until(() -> completion.stage() == BackgroundInstall.Stage.AUTOSCALING);
    assertThat(completion.log()).content().startsWith("nice 10 --set=a=$b c\n");
  }

  private void launcher(String script) throws IOException {
    var file = Files.writeString(root.resolve("mandala"), "#!/bin/bash\n" + script + "\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }
}
