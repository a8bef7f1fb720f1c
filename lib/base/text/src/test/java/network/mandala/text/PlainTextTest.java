package network.mandala.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PlainTextTest {
  private static final String TEXT = "a\r\n\tb\u001b[2J\u202ec\u200dd";

  @Test
  void aLineHasNoBreaksAndNothingThatControlsATerminal() {
    assertThat(PlainText.line(TEXT + "\u2028e")).isEqualTo("a b[2Jcd e");
  }

  @Test
  void linesKeepLineFeedsTabsAndJoiners() {
    assertThat(PlainText.lines(TEXT)).isEqualTo("a\n\tb[2Jc\u200dd");
  }

  @Test
  void anExcerptIsALineOfAtMost500Characters() {
    assertThat(PlainText.excerpt("x\n".repeat(1000))).isEqualTo("x ".repeat(250));
  }
}
