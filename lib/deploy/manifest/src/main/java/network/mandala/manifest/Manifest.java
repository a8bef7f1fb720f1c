package network.mandala.manifest;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What an {@code agent-manifest.json} asks for, checked.
 *
 * @param version 1 or 2
 * @param services at least one; a service comes after those whose URLs it is told
 * @param placements by service, the name of the deployment that its {@code provider} names
 * @param notes what is allowed and ignored, or may surprise; for a person to read
 */
public record Manifest(
    int version,
    List<Service> services,
    List<Link> links,
    List<Deployment> deployments,
    Map<String, String> placements,
    List<String> notes) {

  /** The name of the file, at the top of the source. */
  public static final String FILE = "agent-manifest.json";

  /** The name of a service of version 1.0 that has none, as in host names of the older node. */
  public static final String AGENT = "agent";

  public Manifest {
    services = List.copyOf(services);
    links = List.copyOf(links);
    deployments = List.copyOf(deployments);
    placements = Map.copyOf(placements);
    notes = List.copyOf(notes);
  }

  /** The entry of {@link #deployments} for a project of a node like this one. */
  public Optional<Deployment> deploymentTo(String project) {
    return deployments.stream()
        .filter(deployment -> deployment.isOurs() && deployment.project().equals(project))
        .findFirst();
  }

  /** A service that names no deployment as its {@code provider} runs at all of them. */
  public boolean runsAt(String service, Deployment deployment) {
    return placements.getOrDefault(service, deployment.name()).equals(deployment.name());
  }

  /** The links that tell a service of others. */
  public List<Link> linksFrom(Service service) {
    return links.stream().filter(link -> link.from().equals(service.name())).toList();
  }
}
