package network.mandala.images.training;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A start with one Project and one Agent, which gets a ready pod and then a change. */
public final class OperatorTraining implements Training {

  private static final String API = "/apis/mandala.network/v1alpha1";
  private static final String PROJECT = API + "/projects/training";
  private static final String NAMESPACE = "/namespaces/mandala-project-training";
  private static final String AGENT = API + NAMESPACE + "/agents/hello";
  private static final String DEPLOYMENT = "/apis/apps/v1" + NAMESPACE + "/deployments/hello";
  private static final Duration LONGEST = Duration.ofMinutes(2);

  /** For what comes after the first status: events, the canary, a second look. */
  private static final Duration AFTERWARDS = Duration.ofSeconds(2);

  private final StandInCluster cluster;
  private final Path configuration;
  private final Path authority;

  /**
   * @param folder an empty one, for what the operator's pod would have
   */
  public OperatorTraining(Path folder) throws IOException {
    Files.createDirectories(folder);
    var key = ServerKey.create(folder);
    authority = Files.writeString(folder.resolve("ca.crt"), key.certificatePem());
    var keyFile = Files.writeString(folder.resolve("tls.key"), key.keyPem());
    configuration =
        Files.writeString(
            folder.resolve("config.yaml"),
            """
            domain: localhost
            registry: {host: "127.0.0.1:1", insecure: true, realm: "http://127.0.0.1:1/token", keyFile: %s, certificateFile: %s}
            images: {builder: "example.test/builder:1", node: "example.test/node:1", python: "example.test/python:1", frontend: "example.test/nginx:1"}
            http: {port: 0, tokenPort: 0}
            """
                .formatted(keyFile, authority));
    cluster = new StandInCluster(key);
    // The operator starts only under CRDs that keep all its fields.
    for (var plural : List.of("agents", "inferencejobs", "projects", "runners", "spores")) {
      cluster.apply(
          "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/%s.mandala.network"
              .formatted(plural),
          """
          {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
           "spec": {"versions": [{"schema": {"openAPIV3Schema": {"x-kubernetes-preserve-unknown-fields": true}}}]}}
          """);
    }
    cluster.apply(
        PROJECT,
        """
        {"apiVersion": "mandala.network/v1alpha1", "kind": "Project", "spec": {"displayName": "Training"}}
        """);
    applyAgent("one");
  }

  /** The annotation causes a reconcile: the stand-in has only one generation. */
  private void applyAgent(String value) throws IOException {
    cluster.apply(
        AGENT,
        """
        {"apiVersion": "mandala.network/v1alpha1", "kind": "Agent", "metadata": {"annotations": {"value": "%1$s"}},
         "spec": {"source": {"image": "example.test/hello@sha256:%2$s"}, "env": {"NAME": "%1$s"}, "scaling": {"min": 1, "max": 3}}}
        """
            .formatted(value, "5".repeat(64)));
  }

  private void reportReadyPod() throws IOException {
    cluster.apply(
        "/api/v1" + NAMESPACE + "/pods/hello",
        """
        {"apiVersion": "v1", "kind": "Pod",
         "metadata": {"labels": {"mandala.network/agent": "hello", "app.kubernetes.io/component": "agent"}},
         "spec": {"containers": [{"name": "agent", "image": "example.test/hello"}]},
         "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}],
          "containerStatuses": [{"name": "agent", "ready": true, "restartCount": 0, "state": {"running": {"startedAt": "2026-01-01T00:00:00Z"}}}]}}
        """);
    cluster.apply(
        DEPLOYMENT,
        """
        {"status": {"observedGeneration": 1, "replicas": 1, "updatedReplicas": 1, "availableReplicas": 1,
         "conditions": [{"type": "Available", "status": "True"}]}}
        """);
  }

  @Override
  public Map<String, String> environment() {
    var environment = cluster.environment(authority);
    environment.put("MANDALA_CONFIG", configuration.toString());
    environment.put("POD_NAME", "training");
    return environment;
  }

  @Override
  public void awaitEnd(Process process) throws InterruptedException {
    Waiting.await("operator", process, LONGEST, "reconcile", this::hasReconciled);
    try {
      reportReadyPod();
      Thread.sleep(AFTERWARDS.toMillis());
      applyAgent("two");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Thread.sleep(AFTERWARDS.toMillis());
  }

  private boolean hasReconciled() {
    return cluster.hasSeenWrite(PROJECT + "/status") && cluster.hasSeenWrite(DEPLOYMENT);
  }

  @Override
  public void close() throws IOException {
    cluster.close();
  }
}
