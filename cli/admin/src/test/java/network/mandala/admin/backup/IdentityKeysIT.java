package network.mandala.admin.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.util.Map;
import network.mandala.crds.testing.ApiServer;
import network.mandala.crds.testing.TestResources;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class IdentityKeysIT {
  private static final Map<String, String> GENERATED =
      Map.of("mandala.network/override-value", "x");

  @RegisterExtension static final ApiServer API = ApiServer.shared();

  @Test
  void keysFromBeforeRotationsAreRestoredToo() {
    var saved = install("rotated-keys", GENERATED, Map.of("key", "b", "history", "a\nb")).read();
    var fresh = install("fresh-keys", GENERATED, Map.of("key", "c"));
    var own = install("own-keys", Map.of(), Map.of("key", "b"));

    assertThat(fresh.obstacles(saved)).isEmpty();
    fresh.write(saved);

    assertThat(fresh.read())
        .isEqualTo(saved)
        .containsOnlyKeys("installation", "installation-history");
    assertThat(own.obstacles(saved))
        .singleElement()
        .asString()
        .contains("copy \"installation-history\" from keys.json into it, as history");
  }

  private static IdentityKeys install(
      String namespace, Map<String, String> annotations, Map<String, String> data) {
    var client = API.client();
    client.resource(TestResources.namespace(namespace)).create();
    for (var name : new String[] {"mandala-ledger", "mandala-node-key"}) {
      client
          .resource(
              new SecretBuilder()
                  .withNewMetadata()
                  .withName(name)
                  .withNamespace(namespace)
                  .withAnnotations(annotations)
                  .endMetadata()
                  .withStringData(data)
                  .build())
          .create();
    }
    return new IdentityKeys(client, namespace);
  }
}
