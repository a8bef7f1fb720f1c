package network.mandala.operator.job;

import com.fasterxml.jackson.core.type.TypeReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.mandala.crds.job.InferenceJob;
import network.mandala.crds.project.Namespaces;
import network.mandala.crds.reference.SecretKey;
import network.mandala.http.Json;
import network.mandala.identity.fedai.Ed25519PrivateKey;
import network.mandala.identity.job.JobReceipt;
import network.mandala.kubernetes.tenant.ReadRequests;
import network.mandala.operator.reconcile.Fault;
import network.mandala.operator.reconcile.Labels;
import network.mandala.operator.reconcile.UserFixableException;
import network.mandala.scheduler.job.Cause.Reason;
import network.mandala.scheduler.job.NotAdmitted;
import network.mandala.scheduler.job.Progress;

/**
 * The Secrets of a job's input, output and receipts. They are not cached, because they are large
 * and rarely read.
 */
final class JobSecrets {

  static final String OUTPUT = "output";
  static final String RECEIPT = "receipt.json";

  private static final String INPUT = "prompt";
  private static final Duration SOON = Duration.ofSeconds(5);

  private final KubernetesClient client;
  private final List<Ed25519PrivateKey> keys;

  /**
   * @param keys whose stored receipts count: two during a rotation
   */
  JobSecrets(KubernetesClient client, List<Ed25519PrivateKey> keys) {
    this.client = client;
    this.keys = keys;
  }

  static String outputOf(InferenceJob job) {
    return job.getMetadata().getName() + "-output";
  }

  static String receiptOf(InferenceJob job) {
    return job.getMetadata().getName() + "-receipt";
  }

  /**
   * @param page from 1
   */
  private static String receiptOf(InferenceJob job, int page) {
    return page == 1 ? receiptOf(job) : receiptOf(job) + "-" + page;
  }

  /**
   * @throws NotAdmitted if the prompt's Secret does not exist
   */
  String prompt(InferenceJob job) throws NotAdmitted {
    var input = job.getSpec().input();
    if (input.text() != null) {
      return input.text();
    }
    var reference = input.secretRef();
    return value(job.getMetadata().getNamespace(), reference)
        .orElseThrow(
            () ->
                new NotAdmitted(
                    Reason.INPUT_MISSING.because(
                        "Secret %s with key %s does not exist. Create it to start the job."
                            .formatted(reference.name(), reference.key())),
                    SOON));
  }

  /** The Secret key that a program mounts as its prompt. Creates one for inline text. */
  SecretKey inputOf(InferenceJob job) throws NotAdmitted {
    var input = job.getSpec().input();
    var prompt = prompt(job);
    if (input.secretRef() != null) {
      return input.secretRef();
    }
    var name = job.getMetadata().getName() + "-input";
    write(job, name, Map.of(INPUT, prompt));
    return new SecretKey(name, INPUT);
  }

  Optional<String> value(String namespace, SecretKey reference) {
    return Optional.ofNullable(
            client.secrets().inNamespace(namespace).withName(reference.name()).get())
        .map(secret -> secret.getData() == null ? null : secret.getData().get(reference.key()))
        .map(data -> new String(Base64.getDecoder().decode(data), StandardCharsets.UTF_8));
  }

  /**
   * Writes the final receipt last, so that its presence implies everything else.
   *
   * @param output null if it is in the registry
   * @throws UserFixableException if a Secret's name is taken
   */
  void store(InferenceJob job, String output, JobReceipt receipt, List<JobReceipt> windows) {
    if (output != null) {
      write(job, outputOf(job), Map.of(OUTPUT, output));
    }
    var pages = ReceiptPages.of(windows);
    pages.getFirst().put(RECEIPT, receipt.json());
    for (int page = pages.size(); page >= 1; page--) {
      write(job, receiptOf(job, page), pages.get(page - 1));
    }
  }

  /** Stores a running session after each window. */
  void store(InferenceJob job, Progress progress) {
    write(job, outputOf(job), Map.of(OUTPUT, progress.output()));
    var pages = ReceiptPages.of(progress.windows());
    write(job, receiptOf(job, pages.size()), pages.getLast());
  }

  /** Loads a session's stored windows. */
  Progress progress(InferenceJob job) {
    Map<String, String> receipts = Map.of();
    int page = 0;
    var windows = new ArrayList<JobReceipt>();
    while (true) {
      int sequence = windows.size() + 1;
      var entry = ReceiptPages.entryOf(sequence);
      if (!receipts.containsKey(entry)) {
        page++;
        receipts = data(job, receiptOf(job, page));
      }
      var window =
          Optional.ofNullable(receipts.get(entry))
              .flatMap(JobSecrets::parse)
              .filter(
                  receipt ->
                      keys.stream()
                          .anyMatch(
                              key ->
                                  JobReceiptContent.sequence(
                                          receipt, job.getMetadata().getUid(), key)
                                      == sequence));
      if (window.isEmpty()) {
        break;
      }
      windows.add(window.get());
    }
    var output = data(job, outputOf(job)).getOrDefault(OUTPUT, "");
    return Progress.of(
        new String(Base64.getDecoder().decode(output), StandardCharsets.UTF_8), windows);
  }

  /** Loads the final receipt, ignoring forged ones. */
  Optional<JobReceiptContent> find(InferenceJob job) {
    return Optional.ofNullable(data(job, receiptOf(job)).get(RECEIPT))
        .flatMap(JobSecrets::parse)
        .flatMap(
            receipt ->
                keys.stream()
                    .flatMap(
                        key ->
                            JobReceiptContent.of(receipt, job.getMetadata().getUid(), key).stream())
                    .findFirst());
  }

  /** The Base64 entries of a Secret, if the job owns it. */
  private Map<String, String> data(InferenceJob job, String name) {
    return Optional.ofNullable(read(job, name))
        .filter(secret -> isOurs(secret, job))
        .map(Secret::getData)
        .orElse(Map.of());
  }

  private static Optional<JobReceipt> parse(String data) {
    try {
      var members =
          Json.PLAIN.readValue(
              Base64.getDecoder().decode(data), new TypeReference<Map<String, Object>>() {});
      return Optional.of(JobReceipt.of(members));
    } catch (IOException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private Secret read(InferenceJob job, String name) {
    return client.secrets().inNamespace(job.getMetadata().getNamespace()).withName(name).get();
  }

  private void write(InferenceJob job, String name, Map<String, String> entries) {
    var before = read(job, name);
    if (before != null && !isOurs(before, job)) {
      throw new UserFixableException(
          Fault.NAME_TAKEN,
          "Secret %s already exists and does not belong to this job. Create a job with a different name."
              .formatted(name));
    }
    var namespace = job.getMetadata().getNamespace();
    client
        .resource(
            new SecretBuilder()
                .withNewMetadata()
                .withName(name)
                .withNamespace(namespace)
                .withLabels(
                    Labels.ofJob(
                        Namespaces.projectOf(namespace).orElse(""), job.getMetadata().getName()))
                .withOwnerReferences(
                    new OwnerReferenceBuilder()
                        .withApiVersion(job.getApiVersion())
                        .withKind(job.getKind())
                        .withName(job.getMetadata().getName())
                        .withUid(job.getMetadata().getUid())
                        .withController(true)
                        .withBlockOwnerDeletion(true)
                        .build())
                .endMetadata()
                .withType("Opaque")
                .withData(encoded(entries))
                .build())
        .fieldManager(Labels.FIELD_MANAGER)
        .forceConflicts()
        .serverSideApply();
  }

  private static Map<String, String> encoded(Map<String, String> entries) {
    var encoded = new TreeMap<>(entries);
    encoded.replaceAll(
        (name, text) -> Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)));
    return encoded;
  }

  private static boolean isOurs(Secret secret, InferenceJob job) {
    return secret.getMetadata().getOwnerReferences().stream()
        .anyMatch(owner -> job.getMetadata().getUid().equals(owner.getUid()));
  }

  /** The output so far, or a window's receipt, by its key; empty if there is none. */
  Map<String, byte[]> partOfSession(InferenceJob job, String key) {
    var value =
        key.equals(ReadRequests.OUTPUT_SO_FAR)
            ? Optional.ofNullable(data(job, outputOf(job)).get(OUTPUT))
            : Stream.iterate(1, page -> page + 1)
                .map(page -> data(job, receiptOf(job, page)))
                .takeWhile(receipts -> !receipts.isEmpty())
                .flatMap(receipts -> Stream.ofNullable(receipts.get(key)))
                .findFirst();
    return value.map(data -> Map.of(key, Base64.getDecoder().decode(data))).orElse(Map.of());
  }

  /** The output and the final receipt, by their keys, as far as they exist. */
  Map<String, byte[]> results(InferenceJob job) {
    var results = new TreeMap<String, byte[]>();
    Map.of(OUTPUT, outputOf(job), RECEIPT, receiptOf(job))
        .forEach(
            (key, secret) ->
                Optional.ofNullable(data(job, secret).get(key))
                    .ifPresent(value -> results.put(key, Base64.getDecoder().decode(value))));
    return results;
  }
}
