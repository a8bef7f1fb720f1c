package network.mandala.admin.install;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class RequiredValuesTest {
  @Test
  void namesEachValueWhosePlaceholderIsLeftOnce() {
    assertThat(
            RequiredValues.missing(
                List.of(
                    "image: images.unnamed.invalid/operator",
                    "builder: \"images.unnamed.invalid/builder\"",
                    "host: registry.domain.unnamed.invalid",
                    "host: bridge.domain.unnamed.invalid")))
        .containsExactly("domain", "images.builder", "images.operator");
  }

  @Test
  void findsNothingWhereAllIsNamed() {
    assertThat(RequiredValues.missing(List.of("image: registry.example.com/operator:1"))).isEmpty();
  }
}
