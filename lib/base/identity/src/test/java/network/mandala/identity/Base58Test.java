package network.mandala.identity;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class Base58Test {
  @ParameterizedTest
  @CsvSource({"'', ''", "00, 1", "0000, 11", "39, z", "3a, 21", "ff, 5Q", "0000ff, 115Q"})
  void bytesAndTextMapToEachOther(String hex, String text) {
    var bytes = HexFormat.of().parseHex(hex);

    assertThat(Base58.encode(bytes)).isEqualTo(text);
    assertThat(Base58.isValid(text)).isTrue();
    assertThat(Base58.decode(text)).isEqualTo(bytes);
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "O", "I", "l", "2\n"})
  void otherCharactersAreInvalid(String text) {
    assertThat(Base58.isValid(text)).isFalse();
  }
}
