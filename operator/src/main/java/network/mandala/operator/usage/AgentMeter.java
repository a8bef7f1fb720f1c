package network.mandala.operator.usage;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.http.Json;
import network.mandala.kubernetes.tenant.ReadRequests;
import network.mandala.kubernetes.tenant.SeriesRange;
import network.mandala.operator.config.PrometheusConfig;
import network.mandala.operator.reconcile.Labels;
import network.mandala.prometheus.PromQuery;
import network.mandala.prometheus.PrometheusClient;
import network.mandala.prometheus.PrometheusFault;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers a tenant's request for an agent's usage or live variables. Nothing is queried while
 * nobody asks. Thread-safe.
 */
public final class AgentMeter implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(AgentMeter.class);
  private static final int MAX_WAITING = 100;

  private final KubernetesClient client;
  private final PrometheusConfig config;
  private final PrometheusClient prometheus;
  private final Clock clock;
  private final ExecutorService thread =
      new ThreadPoolExecutor(
          0,
          1,
          1,
          TimeUnit.MINUTES,
          new ArrayBlockingQueue<>(MAX_WAITING),
          Thread.ofVirtual().factory(),
          new ThreadPoolExecutor.DiscardPolicy());

  public AgentMeter(KubernetesClient client, PrometheusConfig config, Clock clock) {
    this.client = client;
    this.config = config;
    this.clock = clock;
    try {
      prometheus =
          config.server().url() == null ? null : new PrometheusClient(config.server(), clock);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Does not block. */
  public void observe(Agent agent, Agent before) {
    var request = Labels.annotation(agent, ResourceAnnotations.MEASURE);
    if (!request.equals(Labels.annotation(before, ResourceAnnotations.MEASURE))) {
      thread.execute(() -> answer(agent, Labels.FIELD_MANAGER, () -> current(agent, request)));
    }
    observeVariables(agent, before);
    for (var range : SeriesRange.values()) {
      var wanted = Labels.annotation(agent, range.annotation());
      if (!wanted.equals(Labels.annotation(before, range.annotation()))) {
        // A manager of its own, so that the other keys stay.
        thread.execute(
            () ->
                answer(
                    agent,
                    Labels.FIELD_MANAGER + "-" + range.key(),
                    () -> series(agent, range, wanted)));
      }
    }
  }

  /** An outdated answer is removed, so that no replaced value stays readable. */
  private void observeVariables(Agent agent, Agent before) {
    var request = Labels.annotation(agent, ResourceAnnotations.COMPARE_VARIABLES);
    var manager = Labels.FIELD_MANAGER + "-variables";
    if (!request.equals(Labels.annotation(before, ResourceAnnotations.COMPARE_VARIABLES))) {
      thread.execute(() -> answer(agent, manager, () -> new LiveVariables(client).answer(agent)));
    } else if (!request.isEmpty()
        && !ReadRequests.variablesKey(agent).equals(ReadRequests.variablesKey(before))) {
      thread.execute(() -> answer(agent, manager, Map::of));
    }
  }

  private Map<String, String> current(Agent agent, String request) {
    var values = new TreeMap<>(Map.of("request", request));
    if (prometheus != null) {
      values.putAll(measure(agent.getMetadata().getNamespace(), agent.getMetadata().getName()));
    }
    return values;
  }

  private Map<String, String> series(Agent agent, SeriesRange range, String request) {
    var namespace = agent.getMetadata().getNamespace();
    var name = agent.getMetadata().getName();
    var figures = Json.object().put("request", request);
    try {
      if (prometheus != null) {
        figures.setAll(
            new AgentSeriesQueries(config, prometheus)
                .measure(namespace, name, range, clock.instant()));
      }
    } catch (PrometheusFault e) {
      log.warn(
          "Cannot query the series of agent {} in namespace {}: {}",
          name,
          namespace,
          e.getMessage());
    }
    return Map.of(range.key(), figures.toString());
  }

  private void answer(Agent agent, String manager, Supplier<Map<String, String>> values) {
    var name = agent.getMetadata().getName();
    var namespace = agent.getMetadata().getNamespace();
    try {
      var existing =
          client.configMaps().inNamespace(namespace).withName(ReadRequests.metricsName(name)).get();
      if (existing != null && !existing.hasOwnerReferenceFor(agent)) {
        return;
      }
      var answer =
          new ConfigMapBuilder()
              .withNewMetadata()
              .withName(ReadRequests.metricsName(name))
              .withNamespace(namespace)
              .endMetadata()
              .addToData(values.get())
              .build();
      answer.addOwnerReference(agent);
      client.resource(answer).fieldManager(manager).forceConflicts().serverSideApply();
    } catch (KubernetesClientException e) {
      log.warn(
          "Cannot report the usage of agent {} in namespace {}: status {}",
          name,
          namespace,
          e.getCode());
    }
  }

  private Map<String, String> measure(String namespace, String agent) {
    var now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
    var pods =
        client
            .pods()
            .inNamespace(namespace)
            .withLabel(LabelKeys.AGENT, agent)
            .withLabel(LabelKeys.COMPONENT, Labels.COMPONENT_AGENT)
            .list()
            .getItems()
            .stream()
            .map(pod -> pod.getMetadata().getName())
            .collect(Collectors.joining("|"));
    var usage =
        new PodSeries(
            "%s,namespace=\"%s\",pod=~\"%s\"".formatted(config.cadvisor(), namespace, pods),
            "agent");
    var queries =
        Map.of(
            "cpuMillicores",
            "1000 * sum" + usage.cpu("rate", "5m"),
            "memoryBytes",
            "sum" + usage.memoryBytes(),
            "requestsLastHour",
            "sum(%1$s - (%1$s offset 1h) >= 0 or %1$s)"
                .formatted(
                    config.requests().replace("NAMESPACE", namespace).replace("AGENT", agent)));
    var values = new TreeMap<>(Map.of("measuredAt", now.toString()));
    try {
      queries.forEach(
          (key, promql) ->
              prometheus.ask(
                  new PromQuery(promql, now, Measurements.ANY_SAMPLE),
                  series -> {
                    if (series.count() > 0) {
                      values.put(key, Long.toString(Math.round(series.value(0))));
                    }
                  }));
    } catch (PrometheusFault e) {
      log.warn(
          "Cannot query the usage of agent {} in namespace {}: {}",
          agent,
          namespace,
          e.getMessage());
    }
    return values;
  }

  @Override
  public void close() {
    thread.shutdownNow();
    if (prometheus != null) {
      prometheus.close();
    }
  }
}
