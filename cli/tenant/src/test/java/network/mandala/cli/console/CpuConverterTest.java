package network.mandala.cli.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.TypeConversionException;

class CpuConverterTest {
  @ParameterizedTest
  @ValueSource(strings = {"2", "0.5", "1900m"})
  void aKubernetesAmountStaysAsItIs(String cores) {
    assertThat(new CpuConverter().convert(cores)).isEqualTo(cores);
  }

  @ParameterizedTest
  @ValueSource(strings = {"2vCPU", "0,5", "50%", "-1", "two"})
  void anotherSpellingIsRefusedWithExamples(String cores) {
    assertThatThrownBy(() -> new CpuConverter().convert(cores))
        .isInstanceOf(TypeConversionException.class)
        .hasMessage("'%s' is not a number of cores: write for example 2, 0.5 or 500m", cores);
  }
}
