package network.mandala.runner.llama;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.SequenceInputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PacedInputTest {
  /** Each burst of bytes arrives only when the one before has been read. */
  @ParameterizedTest
  @CsvSource({
    "200 200,       200 pause 200 pause",
    "3000 200,      2048 952 pause 200 pause",
    "4096 4096 200, 2048 2048 2048 2048 200 pause"
  })
  void pausesOnlyAfterItHasReadAllOfASmallBurst(String bursts, String expected) throws IOException {
    var streams =
        Arrays.stream(bursts.split(" "))
            .map(size -> new ByteArrayInputStream(new byte[Integer.parseInt(size)]))
            .toList();
    var steps = new ArrayList<String>();
    var buffer = new byte[2048];

    try (var in =
        new PacedInput(
            new SequenceInputStream(Collections.enumeration(streams)), () -> steps.add("pause"))) {
      for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
        steps.add(Integer.toString(count));
      }
    }

    assertThat(String.join(" ", steps)).isEqualTo(expected);
  }

  @Test
  void readsTheEndWithoutAPauseAfterTheLastEvent() throws IOException {
    var pauses = new ArrayList<String>();
    var buffer = new byte[2048];

    try (var in =
        new PacedInput(new ByteArrayInputStream(new byte[200]), () -> pauses.add("pause"))) {
      assertThat(in.read(buffer)).isEqualTo(200);
      in.stopPacing();
      assertThat(in.read(buffer)).isEqualTo(-1);
    }

    assertThat(pauses).isEmpty();
  }
}
