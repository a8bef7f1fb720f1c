package network.mandala.cli.agent;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import network.mandala.cli.connection.FolderLinks.Copy;
import network.mandala.cli.connection.FolderLinks.Link;
import network.mandala.manifest.Deployment;
import network.mandala.manifest.Manifest;
import network.mandala.manifest.Service;
import network.mandala.tenant.client.BridgeUrl;
import network.mandala.tenant.service.folder.PushPlan;
import network.mandala.tenant.service.folder.PushRequest;
import network.mandala.terminal.Failure;

/** Decides which copies of a folder there are, and what each gets. Pure. */
final class Copies {
  private Copies() {}

  /** Whether it has several deployments, which all say where they are. It may be null. */
  static boolean areIn(Manifest manifest) {
    var entries = manifest == null ? List.<Deployment>of() : entries(manifest);
    return entries.stream().noneMatch(it -> it.cloudUrl().isEmpty() || it.project().isEmpty())
        && entries.stream().map(it -> List.of(url(it), it.project())).distinct().count() > 1;
  }

  /** One for each bridge and project of a manifest that {@link #areIn} accepts. */
  static List<Copy> of(PushRequest request) {
    var manifest = request.manifest();
    var copies = new LinkedHashMap<List<String>, Copy>();
    for (var entry : entries(manifest)) {
      var url = BridgeUrl.parse(entry.cloudUrl()).toString();
      var together =
          entries(manifest).stream()
              .filter(it -> url(it).equals(url) && it.project().equals(entry.project()))
              .toList();
      var agents =
          agents(request).stream()
              .filter(agent -> together.stream().anyMatch(it -> manifest.runsAt(agent, it)))
              .toList();
      var copy =
          new Copy(entry.name().isEmpty() ? url : entry.name(), url, entry.project(), agents);
      requireLinksWithin(copy, manifest);
      if (!agents.isEmpty()) {
        copies.putIfAbsent(List.of(url, entry.project()), copy);
      }
    }
    for (var item : request.plan().agents()) {
      if (copies.values().stream().noneMatch(copy -> copy.agents().contains(item.name()))) {
        throw new Failure(
            "the provider of service %s is no Mandala deployment: change it, or push the others with --name"
                .formatted(item.name()));
      }
    }
    return List.copyOf(copies.values());
  }

  private static void requireLinksWithin(Copy copy, Manifest manifest) {
    for (var link : manifest.links()) {
      if (copy.agents().contains(link.from()) && !copy.agents().contains(link.to())) {
        throw new Failure(
            "service %s links to %s, which does not run at %s: give both the same provider, or replace the link by the URL in %s"
                .formatted(link.from(), link.to(), copy.provider(), link.variable()));
      }
    }
  }

  /** All of the folder's, also if this push is of one service only. */
  static List<String> agents(PushRequest request) {
    return request.manifest() == null || request.manifest().version() == 1
        ? List.of(request.plan().agents().getFirst().name())
        : request.manifest().services().stream().map(Service::name).toList();
  }

  /** The part of a push that goes to one copy. It may have no agent. */
  static PushRequest part(PushRequest whole, Copy copy) {
    var agents =
        whole.plan().agents().stream().filter(it -> copy.agents().contains(it.name())).toList();
    return new PushRequest(
        whole.source(),
        whole.manifest(),
        new PushPlan(copy.project(), agents, whole.plan().notes()),
        whole.flags(),
        whole.timeout(),
        whole.deleteData());
  }

  /**
   * What a folder remembers after a push to one place. A push to a known copy keeps the others.
   * Only copies of one project add up, so that no later push joins staging and production.
   *
   * @param before null at the first push
   * @param isAnnounced whether {@code --provider} named the place
   */
  static Link after(Link before, String agent, Copy pushed, boolean isAnnounced) {
    var known =
        before != null && Objects.equals(before.agent(), agent) ? before.copies() : List.<Copy>of();
    if (known.stream().anyMatch(it -> it.isAt(pushed.url(), pushed.project()))) {
      return new Link(pushed.project(), agent, known);
    }
    var others =
        known.stream()
            .filter(it -> it.project().equals(pushed.project()))
            .filter(it -> !it.provider().equals(pushed.provider()));
    return new Link(
        pushed.project(),
        agent,
        isAnnounced ? Stream.concat(others, Stream.of(pushed)).toList() : List.of());
  }

  /** The bridges that a manifest names for a project. It may be null. */
  static List<String> urls(Manifest manifest, String project) {
    return manifest == null
        ? List.of()
        : entries(manifest).stream()
            .filter(it -> it.project().equals(project) && !it.cloudUrl().isEmpty())
            .map(Copies::url)
            .toList();
  }

  private static List<Deployment> entries(Manifest manifest) {
    return manifest.deployments().stream().filter(Deployment::isOurs).toList();
  }

  private static String url(Deployment entry) {
    return entry.cloudUrl().replaceFirst("/+$", "");
  }
}
