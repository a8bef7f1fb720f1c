package network.mandala.activator.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import network.mandala.proxy.Endpoint;
import org.junit.jupiter.api.Test;

class EndpointsTest {

  @Test
  void podsThatEndAndBadEntriesAreLeftOutAndThePortIsFoundByName() {
    var slice =
        Serialization.unmarshal(
            """
            addressType: IPv4
            ports: [{name: port-9090, port: 9090}, {name: http, port: 3000}]
            endpoints:
              - {addresses: [10.0.0.1], conditions: {ready: false, serving: true, terminating: true}}
              - {addresses: null}
              - {addresses: [10.0.0.2], conditions: {ready: true}}
            """,
            EndpointSlice.class);

    assertThat(Endpoints.ready(List.of(slice))).containsExactly(new Endpoint("10.0.0.2", 3000));
  }
}
