package network.mandala.network.interop;

import static network.mandala.network.interop.JsPeer.json;
import static network.mandala.network.message.MessageType.ACKNOWLEDGMENT;
import static network.mandala.network.message.MessageType.JOB_CLAIM;
import static network.mandala.network.message.MessageType.PROVIDER;
import static network.mandala.network.message.MessageType.RECEIPT;
import static network.mandala.network.message.MessageType.WORK_OFFER;
import static network.mandala.p2p.testing.Hosts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import network.mandala.network.Timeouts;
import network.mandala.network.buyer.Buyer;
import network.mandala.network.buyer.Experience;
import network.mandala.network.buyer.Order;
import network.mandala.network.buyer.PurchaseListener;
import network.mandala.network.message.Receipt;
import network.mandala.network.testing.Bodies;
import network.mandala.network.testing.ProviderContract;
import network.mandala.p2p.testing.Hosts;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The library's worker and buyer with peers on js-libp2p. */
class InteroperationIT extends ProviderContract {
  private Hosts hosts;
  private Provider ours;

  @BeforeAll
  void start(@TempDir Path folder) throws Exception {
    hosts = new Hosts(folder);
    connect(
        List.of(),
        bootstrap -> {
          ours = Provider.start("ours", hosts.aHost().dialing(bootstrap));
          return ours.id();
        });
  }

  @AfterAll
  void stop() {
    try (var _ = hosts;
        var _ = ours) {
      // Closes those that have started.
    }
  }

  @Test
  void signsTextThatIsNotAscii() {
    assertThat(js.awaitMessage(PROVIDER, provider, _ -> true).get("region").asText())
        .isEqualTo(Bodies.REGION);
  }

  @Test
  void buysFromAPeerThatNeitherNegotiatesNorAnswersLibp2pPings() throws Exception {
    var queries = new CopyOnWriteArrayList<ObjectNode>();
    js.serve(
        JsPeer.QUERY,
        query -> {
          queries.add(query);
          return switch (query.get("type").asText()) {
            case "ping" -> json("{\"type\": \"pong\", \"timestamp\": 1}");
            case "submit_job" -> json("{\"type\": \"job_submitted\", \"status\": \"pending\"}");
            case "get_job_result" -> {
              js.publish(
                  RECEIPT,
                  js.sign(
                      RECEIPT,
                      Bodies.receipt(query.get("job_id").asText(), Receipt.hashOf("from js"))));
              yield json(
                  "{\"type\": \"job_result\", \"status\": \"completed\", \"output\": \"from js\"}");
            }
            default ->
                json("{\"type\": \"error\", \"code\": \"UNSUPPORTED_QUERY\", \"message\": \"no\"}");
          };
        });
    var peer = Provider.join(hosts.aHost().listening().dialing(js.address()));
    js.awaitMesh(peer.id());
    var buyer =
        new Buyer(peer, new Timeouts(Duration.ofSeconds(3), PATIENCE), _ -> Experience.NONE);

    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var purchase =
          threads.submit(
              () ->
                  buyer.buy(
                      new Order("js-only", "a secret", 7, 16, PATIENCE), PurchaseListener.NONE));
      var offer = js.awaitMessage(WORK_OFFER, peer.id(), _ -> true);
      js.publish(JOB_CLAIM, Bodies.claim(offer.get("job_id").asText(), js.id()));

      assertThat(purchase.get().output()).isEqualTo("from js");
      assertThat(offer.toString()).doesNotContain("a secret");
    }
    assertThat(queries)
        .filteredOn(query -> query.has("input"))
        .extracting(query -> query.get("input").asText())
        .containsExactly("a secret");
    var acknowledgment = js.awaitMessage(ACKNOWLEDGMENT, peer.id(), _ -> true);
    assertThat(js.problems("receipt", acknowledgment.get("receipt"), js.id())).isEmpty();
  }
}
