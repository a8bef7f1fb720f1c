package network.mandala.bucket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BucketSettingsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "https://s3.example.com/b/x/y",
        "https://s3.example.com/b/x/y/",
        "\"https://s3.example.com/b/x/y\"\r\n"
      })
  void spellingsOfOneAddressAreEqual(String url) throws IOException {
    assertThat(with("S3_URL", url)).hasToString("https://s3.example.com/b/x/y/");
  }

  @ParameterizedTest
  @CsvSource({
    "S3_URL, s3://b",
    "S3_URL, https://s3.example.com",
    "S3_URL, https://me:pw@s3.example.com/b",
    "ENCRYPTION_KEY, password",
    "S3_ACCESS_KEY_ID, ''"
  })
  void aWrongSettingIsNamed(String name, String value) {
    assertThatThrownBy(() -> with(name, value)).hasMessageContaining(name);
  }

  private static BucketSettings with(String name, String value) throws IOException {
    var variables = new SeaweedFs().variables();
    variables.put(name, value);
    return BucketSettings.parse(variables);
  }
}
