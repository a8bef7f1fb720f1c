package network.mandala.admin.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.authentication.TokenRequestBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import network.mandala.crds.testing.ApiServer;
import network.mandala.crds.testing.Programs;

/** The chart with a backup schedule, on an API server without nodes. */
record ScheduledChart(ApiServer api) {
  static final String NAMESPACE = "mandala-system";

  record Outcome(int exitCode, String output) {}

  void install(String values) throws IOException, InterruptedException {
    helm(
        "install",
        "mandala",
        "../../charts/mandala",
        "--create-namespace",
        "--set=domain=agents.example.com,crds.install=false,webhook.enabled=false,images.pullSecrets={pull}",
        "--set=gateway.enabled=true,network.enabled=true,backup.schedule=0 3 * * *",
        "--set=" + values);
  }

  void helm(String... arguments) throws IOException, InterruptedException {
    var command = new ArrayList<String>();
    command.add(Programs.findOptional("helm").map(Path::toString).orElse("helm"));
    command.addAll(List.of(arguments));
    command.addAll(List.of("--namespace", NAMESPACE, "--kubeconfig", api.kubeconfig().toString()));
    var outcome = run(new ProcessBuilder(command));
    assertThat(outcome.exitCode()).as(outcome.output()).isZero();
  }

  CronJob cronJob() {
    return new BackupSchedule(api.client(), NAMESPACE).find().orElseThrow();
  }

  /** With the rights of the CronJob's pods. */
  KubernetesClient jobClient() {
    return new KubernetesClientBuilder()
        .withConfig(new ConfigBuilder(api.config()).withOauthToken(token()).build())
        .build();
  }

  /** Runs the CronJob's container as a process, with its arguments and its token. */
  Outcome runJob(Path volume, Path scratch) throws IOException, InterruptedException {
    var container =
        cronJob()
            .getSpec()
            .getJobTemplate()
            .getSpec()
            .getTemplate()
            .getSpec()
            .getContainers()
            .getFirst();
    var mount = container.getVolumeMounts().getFirst().getMountPath();
    var command = new ArrayList<String>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    command.addAll(
        List.of("-cp", System.getProperty("java.class.path"), BackupJob.class.getName()));
    container.getArgs().forEach(word -> command.add(word.equals(mount) ? volume.toString() : word));
    var kubeconfig =
        """
        current-context: job
        contexts: [{name: job, context: {cluster: test, user: job}}]
        clusters: [{name: test, cluster: {server: "%s", certificate-authority: "%s"}}]
        users: [{name: job, user: {token: "%s"}}]
        """
            .formatted(api.config().getMasterUrl(), api.config().getCaCertFile(), token());
    var process = new ProcessBuilder(command);
    process.environment().keySet().removeIf(name -> name.startsWith("KUBERNETES_"));
    process
        .environment()
        .put("KUBECONFIG", Files.writeString(scratch.resolve("kubeconfig"), kubeconfig).toString());
    return run(process);
  }

  private String token() {
    var pod = cronJob().getSpec().getJobTemplate().getSpec().getTemplate().getSpec();
    return api.client()
        .serviceAccounts()
        .inNamespace(NAMESPACE)
        .withName(pod.getServiceAccountName())
        .tokenRequest(new TokenRequestBuilder().withNewSpec().endSpec().build())
        .getStatus()
        .getToken();
  }

  private static Outcome run(ProcessBuilder builder) throws IOException, InterruptedException {
    var process = builder.redirectErrorStream(true).start();
    var output = new String(process.getInputStream().readAllBytes(), UTF_8);
    return new Outcome(process.waitFor(), output);
  }
}
