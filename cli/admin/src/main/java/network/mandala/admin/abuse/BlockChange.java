package network.mandala.admin.abuse;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.function.BiFunction;
import network.mandala.cli.connection.KubeconfigOption;
import network.mandala.crds.project.Project;
import network.mandala.terminal.Failure;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** What {@code project block} and {@code unblock} share. */
final class BlockChange {
  @Mixin private OutputOption output;
  @Mixin private KubeconfigOption kubeconfig;

  @Parameters(paramLabel = "NAME", description = "The project.")
  private String name;

  /** {@code done} follows the project's name in the answer. */
  void run(BiFunction<KubernetesClient, String, Project> change, String done) {
    try (var client = kubeconfig.client()) {
      if (client.resources(Project.class).withName(name).get() == null) {
        throw new Failure(
            "there is no project %s: see the column PROJECT of 'mandala project list'"
                .formatted(name));
      }
      var project = change.apply(client, name);
      output.console().answer(() -> "project " + name + " " + done, project);
    } catch (KubernetesClientException e) {
      if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
        throw new Failure(
            "only the provider blocks and unblocks: this kubeconfig may not change Projects", e);
      }
      throw e;
    }
  }
}
