package network.mandala.activator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import network.mandala.crds.testing.ApiServer;
import network.mandala.proxy.Endpoint;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class SleepingAgentCacheIT {

  @RegisterExtension static final ApiServer api = ApiServer.shared();

  private static final Duration SOON = Duration.ofMinutes(1);
  private static final String LEASE =
      """
      apiVersion: coordination.k8s.io/v1
      kind: Lease
      metadata:
        name: hello
        namespace: default
        labels: {mandala.network/activity: "true"}
        annotations: {mandala.network/hosts: hello.example}
      """;
  private static final String SLICE =
      """
      apiVersion: discovery.k8s.io/v1
      kind: EndpointSlice
      metadata:
        name: hello
        namespace: default
        labels:
          mandala.network/activity: "true"
          kubernetes.io/service-name: hello
          endpointslice.kubernetes.io/managed-by: endpointslice-controller.k8s.io
      addressType: IPv4
      ports: [{name: http, port: 3000}]
      endpoints: [{addresses: [10.0.0.1], conditions: {ready: %s, serving: true}}]
      """;

  @Test
  void aPodThatEndsIsForgottenAtOnceAndAHostThatLeavesIsNot() throws Exception {
    var client = api.client();
    client.resource(LEASE).create();
    client.resource(SLICE.formatted(true)).create();
    var later = Clock.fixed(Instant.now().plus(Duration.ofHours(1)), ZoneOffset.UTC);
    try (var directory = new SleepingAgentCache(client, later)) {
      directory.start(SOON);
      var agent = directory.find("hello.example").orElseThrow();
      assertThat(directory.readyPods(agent)).containsExactly(new Endpoint("10.0.0.1", 3000));
      assertThat(directory.mayBeFallingAsleep(agent)).isTrue();

      client.resource(SLICE.formatted(false)).update();
      await().atMost(SOON).until(() -> directory.readyPods(agent).isEmpty());
      assertThat(directory.startingPods(agent)).isEmpty();

      var byPort = "labels:\n    mandala.network/ready-by-port: 'true'";
      client.resource(SLICE.formatted(false).replace("labels:", byPort)).update();
      await().atMost(SOON).until(() -> directory.startingPods(agent).size() == 1);

      client.resource(LEASE).delete();
      await()
          .atMost(SOON)
          .until(
              () ->
                  !directory.mayBeFallingAsleep(agent)
                      && directory.find("hello.example").isPresent());
    }
  }
}
