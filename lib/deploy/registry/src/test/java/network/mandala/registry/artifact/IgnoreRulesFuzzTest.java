package network.mandala.registry.artifact;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.code_intelligence.jazzer.mutation.annotation.NotNull;
import java.util.List;
import java.util.stream.Stream;
import network.mandala.fuzz.Mutations;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.provider.MethodSource;

class IgnoreRulesFuzzTest {

  static List<String> inputs() {
    return List.of(
"""
# c
/build/
**/*.l?g
!a[b-c]\\*
[!x]/**
""");
  }

  @MethodSource("inputs")
  @FuzzTest
  void aLastRuleOverridesAnyOthers(@NotNull String text) {
    try {
      var rules = IgnoreRules.of(Stream.concat(text.lines(), Stream.of("/secret")).toList());
      var _ = rules.leavesOut("build/b.log", false);
      assertThat(rules.leavesOut("secret", false)).isTrue();
    } catch (SourceInvalid refused) {
      assertThat(refused.getMessage()).isNotBlank();
    }
  }

  @Test
  void holdsForSeededMutations() {
    Mutations.check(inputs(), this::aLastRuleOverridesAnyOthers);
  }
}
