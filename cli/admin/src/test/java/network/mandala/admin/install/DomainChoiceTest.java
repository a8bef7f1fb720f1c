package network.mandala.admin.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DomainChoiceTest {
  private final List<String> prompts = new ArrayList<>();

  @Test
  void nobodyIsAskedIfTheOptionOrTheValuesHaveOne() {
    assertThat(typing().choose(" A.example ", "b.example")).isEqualTo("a.example");
    assertThat(typing().choose(null, "b.example")).isEqualTo("b.example");
    assertThatThrownBy(() -> typing().choose("a..example", ""))
        .hasMessageContaining("is not a domain");
    assertThat(prompts).isEmpty();
  }

  @Test
  void theUserIsAskedAgainAfterAMistake() {
    assertThat(typing("https://a.example", "Agents.example.com ").choose(null, ""))
        .isEqualTo("agents.example.com");
    assertThat(prompts.getLast()).startsWith("\"https://a.example\" is not a domain");
  }

  @Test
  void withoutAnAnswerTheOptionIsNamed() {
    assertThatThrownBy(() -> typing().choose(null, ""))
        .hasMessage("a domain is needed: pass one like --domain agents.example.com");
    assertThatThrownBy(() -> typing("", "", "", "late.example").choose(null, ""))
        .hasMessageContaining("--domain");
  }

  private DomainChoice typing(String... answers) {
    var left = new ArrayDeque<>(List.of(answers));
    return new DomainChoice(
        prompt -> {
          prompts.add(prompt);
          return left.poll();
        });
  }
}
