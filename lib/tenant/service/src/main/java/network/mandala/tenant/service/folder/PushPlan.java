package network.mandala.tenant.service.folder;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.crds.project.Project;
import network.mandala.manifest.Deployment;
import network.mandala.manifest.Link;
import network.mandala.manifest.Manifest;
import network.mandala.manifest.Service;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.request.PushFlags;

/**
 * Which agents a push makes, and where: decided from the options and the manifest alone. Options
 * win.
 *
 * @param agents in the order in which they are to be pushed
 * @param notes what a person should know before
 */
public record PushPlan(String project, List<Item> agents, List<String> notes) {

  /**
   * One agent.
   *
   * @param service null: there is no manifest
   * @param links other agents whose URLs it is told
   */
  public record Item(String name, Service service, List<Link> links) {}

  /**
   * @param manifest null: the source has none
   * @param project null: as the manifest says
   * @param name null: as the manifest says; of a manifest with several services, the only one to be
   *     pushed
   */
  public static PushPlan of(Manifest manifest, String project, String name, PushFlags flags) {
    if (manifest == null) {
      if (project == null || name == null) {
        throw new TenantError(
            ErrorCode.INVALID,
            "name the project and the agent: --project PROJECT --name NAME (or put an "
                + Manifest.FILE
                + " into the folder)");
      }
      return new PushPlan(project, List.of(new Item(name, null, List.of())), List.of());
    }
    var chosen = project == null ? projectOf(manifest) : project;
    var agents = agents(manifest, name);
    if (agents.size() > 1
        && (flags.program().isAboutOne() || flags.run().isScheduled() || flags.access() != null)) {
      throw new TenantError(
          ErrorCode.INVALID,
          "--runtime, --entry, --command, --port, --access and the like are about one agent, and the manifest has %d: %s. Name one: --name NAME"
              .formatted(
                  agents.size(),
                  agents.stream().map(Item::name).collect(Collectors.joining(", "))));
    }
    return new PushPlan(chosen, agents, notes(manifest, chosen));
  }

  /**
   * What a project of the wrong network would cost is not what was agreed to. At a bridge, a
   * project has an ID and a name. The manifest's first deployment with either one counts.
   */
  public void requireNetwork(Manifest manifest, Project found) {
    if (manifest == null) {
      return;
    }
    var words =
        Stream.of(project, found.getMetadata().getName(), found.getSpec().displayName()).toList();
    var actual =
        switch (found.getSpec().network()) {
          case MAIN -> "mainnet";
          case TEST -> "testnet";
        };
    manifest.deployments().stream()
        .filter(it -> it.isOurs() && words.contains(it.project()))
        .findFirst()
        .filter(it -> !it.network().isEmpty() && !it.network().equals(actual))
        .ifPresent(
            it -> {
              throw new TenantError(
                  ErrorCode.INVALID,
                  "the manifest wants project %s on %s, but it is on %s: correct network in deployments, or push to another project"
                      .formatted(it.project(), it.network(), actual));
            });
  }

  private static String projectOf(Manifest manifest) {
    var projects = projects(manifest);
    if (projects.size() != 1) {
      throw new TenantError(
          ErrorCode.INVALID,
          projects.isEmpty()
              ? "the manifest names no Mandala project: use --project PROJECT"
              : "the manifest names several projects (%s): use --project PROJECT"
                  .formatted(String.join(", ", projects)));
    }
    return projects.getFirst();
  }

  public static List<String> projects(Manifest manifest) {
    return manifest.deployments().stream()
        .filter(Deployment::isOurs)
        .map(Deployment::project)
        .filter(project -> !project.isEmpty())
        .distinct()
        .toList();
  }

  private static List<Item> agents(Manifest manifest, String name) {
    if (manifest.version() == 1) {
      var service = manifest.services().getFirst();
      return List.of(new Item(name == null ? service.name() : name, service, List.of()));
    }
    var agents =
        manifest.services().stream()
            .filter(service -> name == null || service.name().equals(name))
            .map(service -> new Item(service.name(), service, manifest.linksFrom(service)))
            .toList();
    if (agents.isEmpty()) {
      throw new TenantError(
          ErrorCode.INVALID,
          "the manifest has no service %s; it has: %s"
              .formatted(
                  name,
                  manifest.services().stream()
                      .map(Service::name)
                      .collect(Collectors.joining(", "))));
    }
    return agents;
  }

  private static List<String> notes(Manifest manifest, String project) {
    var projects = projects(manifest);
    return projects.isEmpty() || projects.contains(project)
        ? manifest.notes()
        : Stream.concat(
                manifest.notes().stream(),
                Stream.of(
                    "its deployments name %s; this push goes to %s, as --project says"
                        .formatted(String.join(", ", projects), project)))
            .toList();
  }
}
