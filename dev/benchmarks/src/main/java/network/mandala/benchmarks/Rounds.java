package network.mandala.benchmarks;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import network.mandala.crds.agent.Agent;

/**
 * Requests to one agent through rounds of sleep, wake, scaling and roll-out. All are POSTs, which
 * nobody sends twice, and the program ends at SIGTERM without finishing any.
 *
 * <p>No answer follows a body at once: Traefik cuts some of those, with any server behind it
 * (traefik/traefik#11767).
 */
final class Rounds {

  static final String ANSWERED = "answered";

  private static final Duration IDLE = Duration.ofSeconds(10);
  private static final Duration PATIENCE = Duration.ofMinutes(3);
  private static final Duration BETWEEN_REQUESTS = Duration.ofMillis(200);

  /** Longer than a pod answers after it was told to end. */
  private static final int LONG_MILLIS = 7_000;

  private static final int UPLOAD_BYTES = 2 << 20;

  /** When the waking request comes, from the end of the idle time. */
  private static final List<Integer> OFFSETS_MILLIS = List.of(0, 1000, -100, 100, 6000);

  private static final String AGENT =
      """
      apiVersion: mandala.network/v1alpha1
      kind: Agent
      metadata: {name: %s, namespace: %s}
      spec:
        source: {image: '%s'}
        runAsUser: 1000
        resources: {cpu: 20m, memory: 64Mi}
        scaling: {sleep: {afterIdleSeconds: %d}}
        env: {ROUND: '0'}
        command: [node, -e]
        args:
          - |
            process.on('SIGTERM', () => process.exit());
            require('http').createServer((request, response) => {
              let bytes = 0;
              request.on('data', (part) => (bytes += part.length)).on('end', () => {
                const millis = Number(request.url.slice(1));
                setTimeout(() => response.write(bytes + ' in '), millis / 4);
                setTimeout(() => response.end(process.env.ROUND), millis);
              });
            }).listen(process.env.PORT);
      """;

  private final Resource<Agent> agent;
  private final HttpClient http;
  private final Map<String, Integer> results;
  private final URI url;

  /** The earliest round whose release may still answer. */
  private volatile int released;

  /**
   * Makes the agent, and waits for it.
   *
   * @param results how many requests ended in which way
   */
  Rounds(
      KubernetesClient client,
      HttpClient http,
      String name,
      String image,
      Map<String, Integer> results) {
    this.http = http;
    this.results = results;
    client.resource(AGENT.formatted(name, Bench.NAMESPACE, image, IDLE.toSeconds())).create();
    agent = client.resources(Agent.class).inNamespace(Bench.NAMESPACE).withName(name);
    url = URI.create(awaitPods(1, 1).getStatus().url());
  }

  void run(int rounds) throws InterruptedException {
    for (int round = 1; round <= rounds; round++) {
      Thread.sleep(IDLE.plusMillis(OFFSETS_MILLIS.get(round % OFFSETS_MILLIS.size())));
      var over = new AtomicBoolean();
      var visitor = Thread.ofVirtual().start(() -> visitUntil(over));
      try {
        ask(UPLOAD_BYTES, LONG_MILLIS);
        change("{'scaling':{'replicas':2}}", 2);
        change("{'scaling':{'replicas':null}}", 1);
        change("{'env':{'ROUND':'" + round + "'}}", 1);
        released = round;
        ask(0, 0);
      } finally {
        over.set(true);
        visitor.join();
      }
      System.out.printf("%s, round %d: %s%n", url.getHost(), round, results);
    }
  }

  private void change(String spec, int pods) {
    var changed =
        agent.patch(
            PatchContext.of(PatchType.JSON_MERGE), ("{'spec':" + spec + "}").replace('\'', '"'));
    awaitPods(changed.getMetadata().getGeneration(), pods);
  }

  private Agent awaitPods(long generation, int pods) {
    return agent.waitUntilCondition(
        it ->
            it != null
                && it.getStatus() != null
                && it.getStatus().conditions().stream()
                    .anyMatch(
                        c ->
                            c.getType().equals("RolledOut")
                                && c.getStatus().equals("True")
                                && c.getObservedGeneration() >= generation
                                && c.getMessage().contains(pods + " of " + pods)),
        PATIENCE.toSeconds(),
        TimeUnit.SECONDS);
  }

  private void visitUntil(AtomicBoolean over) {
    try {
      while (!over.get()) {
        Thread.sleep(BETWEEN_REQUESTS);
        ask(0, 0);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void ask(int bytes, int millis) throws InterruptedException {
    int round = released;
    var right = List.of(bytes + " in " + round, bytes + " in " + (round + 1));
    var request =
        HttpRequest.newBuilder(url.resolve("/" + millis))
            .timeout(PATIENCE)
            .POST(BodyPublishers.ofByteArray(new byte[bytes]))
            .build();
    String result;
    try {
      var answer = http.send(request, BodyHandlers.ofString());
      result =
          right.contains(answer.body())
              ? ANSWERED
              : answer.statusCode() + " " + answer.body().strip();
    } catch (IOException e) {
      result = (bytes == 0 ? "short: " : "upload: ") + e;
    }
    results.merge(result, 1, Integer::sum);
  }
}
