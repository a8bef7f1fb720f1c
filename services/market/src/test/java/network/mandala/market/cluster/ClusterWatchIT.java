package network.mandala.market.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import network.mandala.crds.testing.ApiServer;
import network.mandala.market.job.PlayedOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The market starts while the API server refuses to list a project's jobs. */
class ClusterWatchIT {
  @RegisterExtension static final ApiServer API = ApiServer.shared();

  private static final Duration SOON = Duration.ofMinutes(1);

  private final String project = "p" + UUID.randomUUID().toString().substring(0, 8);
  private volatile Instant now = Instant.EPOCH;
  private volatile BiConsumer<BasicBuilder, URI> changeToJobRequests;
  private KubernetesClient client;
  private ClusterWatch watch;

  @AfterEach
  void stop() {
    watch.close();
    client.close();
  }

  @Test
  void aFailedListIsRepeatedBeforeTheMarketStarts() {
    start(ClusterWatchIT::makeInvalid);
    await().during(Duration.ofSeconds(3)).atMost(SOON).until(() -> watch.observe().isEmpty());

    changeToJobRequests = (_, _) -> {};
    now = Instant.EPOCH.plusSeconds(119);

    assertThat(awaitFirstState().balances()).containsKey(project);
  }

  @Test
  void aListThatKeepsFailingDoesNotDelayTheMarketForever() {
    start(ClusterWatchIT::makeInvalid);
    await().during(Duration.ofSeconds(3)).atMost(SOON).until(() -> watch.observe().isEmpty());

    await()
        .atMost(SOON)
        .until(
            () -> {
              var later = now.plusSeconds(121);
              now = later;
              return watch.observe().isPresent();
            });

    assertThat(awaitFirstState().balances()).isEmpty();
  }

  @Test
  void aProjectWithoutTheRoleBindingDoesNotDelayTheMarket() {
    start((request, _) -> request.setHeader("Impersonate-User", "market"));

    assertThat(awaitFirstState().balances()).isEmpty();
  }

  private static void makeInvalid(BasicBuilder request, URI uri) {
    request.uri(URI.create(uri + "&fieldSelector=invalid"));
  }

  private void start(BiConsumer<BasicBuilder, URI> change) {
    changeToJobRequests = change;
    new PlayedOperator(API.client(), project).createProjectAndRunner("{}");
    var requested = new AtomicBoolean();
    var interceptor =
        new Interceptor() {
          @Override
          public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
            if (request.uri().getPath().endsWith("/inferencejobs")) {
              changeToJobRequests.accept(builder, request.uri());
              requested.set(true);
            }
          }
        };
    client =
        new KubernetesClientBuilder()
            .withConfig(API.config())
            .withHttpClientBuilderConsumer(
                http -> http.addOrReplaceInterceptor("jobs", interceptor))
            .build();
    InstantSource time = () -> now;
    watch =
        new ClusterWatch(
            client, Set.of(project), Set.of(), () -> {}, time.withZone(ZoneOffset.UTC));
    await().atMost(SOON).until(watch::observe, _ -> requested.get());
  }

  private ClusterState awaitFirstState() {
    return await().atMost(SOON).until(watch::observe, Optional::isPresent).orElseThrow();
  }
}
