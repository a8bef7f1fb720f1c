package network.mandala.kubernetes.tenant;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Optional;
import network.mandala.crds.project.Namespaces;
import network.mandala.crds.project.Project;
import network.mandala.crds.project.ProjectStatus;
import network.mandala.http.Json;

/**
 * The ConfigMap in which the operator shows a Project to tenants, who may not read the Project
 * itself.
 */
public final class ProjectCopy {
  public static final String NAME = "mandala-project";

  /** The Project as JSON, without its alert contacts. */
  public static final String PROJECT = "project.json";

  /** Absent without a bridge. */
  public static final String BRIDGE_URL = "bridgeUrl";

  /** It is present if the project's pods are charged as confidential VMs. */
  public static final String CONFIDENTIAL = "confidential";

  /** The major versions of PostgreSQL that the provider has, with spaces between them. */
  public static final String POSTGRES_VERSIONS = "postgresVersions";

  private ProjectCopy() {}

  /** Empty while there is none. */
  public static Optional<String> find(KubernetesClient client, String project, String key) {
    return Optional.ofNullable(
            client.configMaps().inNamespace(Namespaces.ofProject(project)).withName(NAME).get())
        .map(copy -> copy.getData().get(key));
  }

  /** A webhook's URL may hold a secret, so viewers get no contacts. */
  public static ObjectNode of(Project project, ProjectStatus status) {
    ObjectNode copy = Json.PLAIN.valueToTree(project);
    copy.withObject("/metadata")
        .retain("name", "uid", "generation", "creationTimestamp", "deletionTimestamp");
    copy.withObject("/spec/funding").remove("contacts");
    return copy.set("status", Json.PLAIN.valueToTree(status));
  }
}
