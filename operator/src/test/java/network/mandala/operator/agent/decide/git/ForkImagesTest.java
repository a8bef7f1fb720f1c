package network.mandala.operator.agent.decide.git;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import network.mandala.http.Json;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ForkImagesTest {
  @ParameterizedTest
  @CsvSource({
    "source, image, registry.test/demo/billing",
    "frontend, image, REGISTRY.test:443/demo/billing:1",
    "build, builder, registry.test/demo/builder"
  })
  void aForkCannotNameAnImageOfTheProject(String section, String field, String image) {
    assertThatThrownBy(() -> check(section, field, image)).hasMessageContaining(image);
  }

  @ParameterizedTest
  @ValueSource(strings = {"redis:8", "ghcr.io/demo/billing", "registry.test/mandala/nginx:1"})
  void aForkMayNamePublicImages(String image) {
    assertThatCode(() -> check("source", "image", image)).doesNotThrowAnyException();
  }

  private static void check(String section, String field, String image) {
    var spec = Json.object();
    spec.putObject(section).put(field, image);
    ForkImages.check(spec, "demo", "registry.test");
  }
}
