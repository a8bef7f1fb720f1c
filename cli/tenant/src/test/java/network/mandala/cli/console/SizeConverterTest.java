package network.mandala.cli.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.TypeConversionException;

class SizeConverterTest {
  @ParameterizedTest
  @ValueSource(strings = {"512Mi", "1.5Gi", "2G", "1073741824"})
  void aKubernetesSizeStaysAsItIs(String size) {
    assertThat(new SizeConverter().convert(size)).isEqualTo(size);
  }

  @ParameterizedTest
  @CsvSource({
    "2GB, 2Gi",
    "2g, 2Gi",
    "512mb, 512Mi",
    "1.5 GiB, 1.5Gi",
    "lots, for example 512Mi or 2Gi",
    "-1Gi, for example 512Mi or 2Gi"
  })
  void anotherSpellingIsRefusedWithTheRightOne(String size, String advice) {
    assertThatThrownBy(() -> new SizeConverter().convert(size))
        .isInstanceOf(TypeConversionException.class)
        .hasMessage("'%s' is not a Kubernetes size: write %s", size, advice);
  }
}
