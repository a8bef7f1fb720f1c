package network.mandala.tests.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.File;
import java.io.IOException;
import network.mandala.crds.testing.Compatibility;
import network.mandala.tenant.api.Catalog;
import network.mandala.tenant.api.Endpoint;
import network.mandala.tenant.api.Schemas;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A reply only refers to a custom resource, whose fields the records of the CRDs hold. */
class ReleasedOperationsTest {
  private final Schemas schemas = new Schemas();

  @ParameterizedTest
  @ValueSource(strings = {"aafff766", "d252304c", "b3620170"})
  void everyOperationKeepsItsRouteArgumentsAndResult(String release) throws IOException {
    var file = new File("src/test/resources/compatibility/operations-" + release + ".yaml");

    var released = new YAMLMapper().readTree(file).properties();

    assertThat(released).isNotEmpty();
    for (var operation : released) {
      assertThat(Catalog.endpoints()).map(Endpoint::name).contains(operation.getKey());
      assertCompatible(operation.getValue(), Catalog.get(operation.getKey()));
    }
  }

  private void assertCompatible(JsonNode released, Endpoint now) {
    assertThat(now.path("{id}")).isEqualTo(released.get("route").asText());
    assertThat(Compatibility.breaks((ObjectNode) released.get("arguments"), schemas.request(now)))
        .as("the arguments of " + now.name())
        .isEmpty();
    assertThat(
            Compatibility.breaksForReaders((ObjectNode) released.get("reply"), schemas.result(now)))
        .as("the reply of " + now.name())
        .isEmpty();
  }
}
