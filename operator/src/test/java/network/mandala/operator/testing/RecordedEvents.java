package network.mandala.operator.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.events.v1.Event;
import io.fabric8.kubernetes.client.KubernetesClient;
import org.awaitility.Awaitility;

/** An event is recorded after the status that it is about, so tests wait for it. */
public final class RecordedEvents {
  private RecordedEvents() {}

  /** Events about a cluster-scoped object are in the namespace "default". */
  public static void await(
      KubernetesClient client, String namespace, String about, String... reasons) {
    Awaitility.await()
        .untilAsserted(
            () ->
                assertThat(client.events().v1().events().inNamespace(namespace).list().getItems())
                    .filteredOn(event -> about.equals(event.getRegarding().getName()))
                    .extracting(Event::getReason)
                    .contains(reasons));
  }
}
