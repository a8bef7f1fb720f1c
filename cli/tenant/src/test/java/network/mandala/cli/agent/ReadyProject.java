package network.mandala.cli.agent;

import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.util.List;
import network.mandala.cli.CommandRun;
import network.mandala.crds.project.Namespaces;
import network.mandala.crds.project.Project;
import network.mandala.crds.project.ProjectStatus;
import network.mandala.crds.testing.ApiServer;
import network.mandala.crds.testing.TestResources;

/** A project as the operator would leave it, at an API server without one. */
final class ReadyProject {
  private ReadyProject() {}

  static void create(ApiServer api, String project) {
    var client = api.client();
    var namespace = Namespaces.ofProject(project);
    CommandRun.of(
            project, "project create --wait=false", project, "--kubeconfig=" + api.kubeconfig())
        .ok();
    client.resource(TestResources.namespace(namespace)).create();
    client
        .secrets()
        .inNamespace(namespace)
        .resource(
            new SecretBuilder()
                .withNewMetadata()
                .withName("mandala-registry-push")
                .endMetadata()
                .build())
        .create();
    var created = client.resources(Project.class).withName(project).get();
    var ready =
        new ConditionBuilder()
            .withType("Ready")
            .withStatus("True")
            .withReason("Ready")
            .withMessage("Ready.")
            .withLastTransitionTime("2026-01-01T00:00:00Z")
            .build();
    created.setStatus(
        new ProjectStatus(1L, "ab".repeat(16), namespace, null, null, null, List.of(ready)));
    client.resource(created).updateStatus();
  }
}
