package network.mandala.bridge.exec;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CommandLimitTest {
  private final CommandLimit limit = new CommandLimit(3, 2);

  @Test
  void aProjectDoesNotTakeThePlacesOfOthers() {
    assertThat(limit.take("one")).isTrue();
    assertThat(limit.take("one")).isTrue();

    assertThat(limit.take("one")).isFalse();
    assertThat(limit.take("two")).isTrue();
    assertThat(limit.take("three")).as("all are taken").isFalse();
  }

  @Test
  void aPlaceThatIsLeftIsTakenAgain() {
    limit.take("one");
    limit.take("one");

    limit.leave("one");

    assertThat(limit.take("one")).isTrue();
    assertThat(limit.take("one")).isFalse();
  }
}
