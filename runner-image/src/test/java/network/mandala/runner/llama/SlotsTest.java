package network.mandala.runner.llama;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SlotsTest {

  @Test
  void chatsThatTakeTurnsKeepTheirSlotsBesideCallsThatKeepNothing() {
    var slots = new Slots(4);
    answer(slots, "ada", "tea");
    answer(slots, "ada", "rain");
    answer(slots, "bob", "tea");

    assertThat(answer(slots, "", "tea")).isEqualTo("3 anew");
    assertThat(answer(slots, "", "tea")).isEqualTo("3 anew");
    assertThat(answer(slots, "bob", "tea, milk")).isEqualTo("2 reused");
    assertThat(answer(slots, "ada", "rain, wind")).isEqualTo("1 reused");
    assertThat(answer(slots, "ada", "tea, sugar")).isEqualTo("0 reused");
  }

  @ParameterizedTest
  @CsvSource({"bob, bob, 0 anew", "bob, ada, 0 anew", "ada, ada, 0 reused"})
  void aCallThatFailsHandsNobodyWhatAnotherHasAsked(String fails, String next, String expected) {
    var slots = new Slots(1);
    answer(slots, "ada", "tea");

    slots.take(fails, "tea").close();

    assertThat(answer(slots, next, "tea")).isEqualTo(expected);
  }

  private static String answer(Slots slots, String scope, String prompt) {
    try (var lease = slots.take(scope, prompt)) {
      lease.markRead();
      return lease.slot() + (lease.mayReuse() ? " reused" : " anew");
    }
  }
}
