package network.mandala.market.job;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import network.mandala.crds.job.InferenceJob;
import network.mandala.crds.project.Namespaces;
import network.mandala.identity.Sha256;
import network.mandala.identity.fedai.Ed25519PrivateKey;
import network.mandala.identity.job.JobReceipt;
import network.mandala.network.job.JobKey;

/** Writes what the operator would, for one project that pays and has shared Runners too. */
public record PlayedOperator(KubernetesClient client, String project) {
  public static final Ed25519PrivateKey KEY = Ed25519PrivateKey.parse("07".repeat(32));

  String namespace() {
    return Namespaces.ofProject(project);
  }

  void createProjectAndRunner() {
    createProjectAndRunner("{inputMillisatoshis: 100, outputMillisatoshis: 500}");
  }

  public void createProjectAndRunner(String pricing) {
    var namespace = new NamespaceBuilder().withNewMetadata().withName(namespace()).and().build();
    client.resource(namespace).create();
    create(
        "kind: Project\nmetadata: {name: %s}\nspec: {}".formatted(project),
        """
        {"namespace": "%s", "balance": {"satoshis": 1000}, "conditions": [%s]}
        """
            .formatted(namespace(), condition("Funded", "True", "Funded")));
    create(
        """
        kind: Runner
        metadata: {name: tiny, namespace: %s}
        spec:
          backend: mock
          model: {id: tiny}
          pricing: %s
        """
            .formatted(namespace(), pricing),
        "{\"url\": \"http://tiny\", \"readyReplicas\": 1}");
  }

  public Resource<InferenceJob> job(JobKey key) {
    return client.resources(InferenceJob.class).inNamespace(namespace()).withName(name(key));
  }

  static String name(JobKey key) {
    return "net-" + key.digest();
  }

  /** The members of a receipt for this output. */
  public Map<String, Object> members(JobKey key, String output) {
    var members = new HashMap<String, Object>();
    members.put("job_id", job(key).get().getMetadata().getUid());
    members.put("runner", namespace() + "/tiny");
    members.put("outputs_hash", HexFormat.of().formatHex(Sha256.of(output.getBytes(UTF_8))));
    members.put("output_bytes", output.getBytes(UTF_8).length);
    members.putAll(Map.of("input_tokens", 2, "output_tokens", 3, "cost_satoshis", 2));
    members.putAll(Map.of("started_at", 100, "completed_at", 101, "payment_proof", "41"));
    return members;
  }

  void complete(JobKey key, String output) {
    store(key, output, Map.of("receipt.json", JobReceipt.sign(members(key, output), KEY).json()));
    report(key, "Completed", "Completed");
  }

  public void store(JobKey key, String output, Map<String, String> receipts) {
    write(name(key) + "-output", Map.of("output", output));
    write(name(key) + "-receipt", receipts);
  }

  public void report(JobKey key, String phase, String reason) {
    setStatus(
        job(key),
        """
        {"phase": "%s", "receipt": {"executorPublicKey": "%s"}, "conditions": [%s]}
        """
            .formatted(phase, KEY.publicKey().hex(), condition("Ready", "False", reason)));
  }

  void write(String secret, Map<String, String> entries) {
    client
        .secrets()
        .inNamespace(namespace())
        .resource(
            new SecretBuilder()
                .withNewMetadata()
                .withName(secret)
                .and()
                .withStringData(entries)
                .build())
        .createOr(existing -> existing.update());
  }

  private void create(String yaml, String status) {
    HasMetadata created = client.resource("apiVersion: mandala.network/v1alpha1\n" + yaml).create();
    setStatus(client.resource(created), status);
  }

  private static void setStatus(Resource<?> resource, String status) {
    resource
        .subresource("status")
        .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"status\": %s}".formatted(status));
  }

  private static String condition(String type, String status, String reason) {
    return """
        {"type": "%s", "status": "%s", "reason": "%s", "message": "inside the cluster",
         "lastTransitionTime": "2026-01-01T00:00:00Z"}
        """
        .formatted(type, status, reason);
  }
}
