package network.mandala.operator.image;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PullPolicyTest {

  @ParameterizedTest
  @CsvSource({
    "registry.example/mandala/node:1, IfNotPresent",
    "registry.example/mandala-x/app:1, Always",
    "registry.example/other/app:1, Always",
    "ghcr.io/mandala/private:1, Always",
    "0123456789ab, Always"
  })
  void onlyTheProvidersImagesAreStartedWithoutAskingTheRegistry(String image, String policy) {
    assertThat(PullPolicy.ofNamed(image, "registry.example")).isEqualTo(policy);
  }
}
