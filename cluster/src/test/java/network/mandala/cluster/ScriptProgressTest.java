package network.mandala.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code with_progress} of lib.sh. */
class ScriptProgressTest {
  @Test
  void theTimerHoldsNeitherTheOutputNorALock(@TempDir Path folder) throws IOException {
    var script =
        Files.writeString(
            folder.resolve("step.sh"),
            """
            . ./lib.sh
            cd "$MANDALA_CACHE"
            exec 8>lock 9>>lock
            sleep() { for fd in 1 2 8 9; do echo "holds $fd" >&$fd; done; touch slept; return 1; }
            work() { until [ -e slept ]; do command sleep 0.01; done; }
            with_progress working work
            """);
    var said = new ArrayList<String>();

    Script.run(script, List.of(), Map.of("MANDALA_CACHE", folder.toString()), "", said::add);

    assertThat(said).singleElement().asString().contains("working: ");
    assertThat(folder.resolve("lock")).isEmptyFile();
  }

  @Test
  void oneLineNamesAllStepsThatAreLeftAboutTwiceAMinute(@TempDir Path folder) throws IOException {
    var script =
        Files.writeString(
            folder.resolve("steps.sh"),
            """
        . ./lib.sh
        cd "$MANDALA_CACHE"
        work() { touch "$1.runs"; until [ -e "$1.done" ]; do sleep 0.01; done; }
        with_progress first work a 2>/dev/null & first=$!
        with_progress second work b 2>/dev/null &
        until [ -e a.runs ] && [ -e b.runs ]; do sleep 0.01; done
        later() { touch -d '25 seconds ago' "$PROGRESS_FILE"; say_what_is_left; }
        say_what_is_left; say_what_is_left; later
        touch a.done; wait $first; say_what_is_left; later
        touch b.done; wait
        """);
    var said = new ArrayList<String>();

    Script.run(script, List.of(), Map.of("MANDALA_CACHE", folder.toString()), "", said::add);

    assertThat(said)
        .map(line -> line.replaceFirst(".*left: ", ""))
        .containsExactly("first; second", "first; second", "second");
  }
}
