package network.mandala.operator.registry;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.code_intelligence.jazzer.mutation.annotation.NotNull;
import java.util.List;
import network.mandala.fuzz.Mutations;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.provider.MethodSource;

class ScopeFuzzTest {

  static List<String> inputs() {
    return List.of("repository:demo/a:pull,push registry:catalog:*");
  }

  @MethodSource("inputs")
  @FuzzTest
  void asksOnlyForWhatTheTextNames(@NotNull String text) {
    for (var access : Scope.parse(List.of(text))) {
      assertThat(text).contains(":" + access.name() + ":");
      assertThat(access.name()).isNotEmpty().doesNotContain(" ");
    }
  }

  @Test
  void holdsForSeededMutations() {
    Mutations.check(inputs(), this::asksOnlyForWhatTheTextNames);
  }
}
