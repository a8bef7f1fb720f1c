package network.mandala.cli.agent;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.cli.connection.FolderLinks.Copy;
import network.mandala.cli.connection.FolderLinks.Link;
import network.mandala.cli.connection.FolderLinks.Origin;
import network.mandala.manifest.Deployment;
import network.mandala.manifest.Manifest;
import network.mandala.manifest.Service;
import network.mandala.tenant.client.BridgeUrl;
import network.mandala.tenant.service.folder.PushPlan;
import network.mandala.tenant.service.folder.PushRequest;
import network.mandala.terminal.Failure;

/**
 * Decides which copies a folder has, and what each gets. A command addresses all of them, unless an
 * option or the environment chooses a project or a target. Pure; a manifest may be null.
 */
final class Copies {
  private Copies() {}

  /**
   * Whether the manifest lists the copies: it has one project at each of several bridges, or at the
   * last of them. Two projects at one bridge are rather staging and production.
   */
  static boolean areIn(Manifest manifest, Link link) {
    var entries = entries(manifest);
    long bridges = entries.stream().map(Copies::url).distinct().count();
    return entries.stream().noneMatch(it -> it.cloudUrl().isEmpty() || it.project().isEmpty())
        && entries.stream().map(it -> List.of(url(it), it.project())).distinct().count() == bridges
        && bridges >= (link.origin() == Origin.MANIFEST ? 1 : 2);
  }

  /** The folder after a push that chooses nothing. It is empty if the usual target gets that. */
  static Optional<Link> all(PushRequest request, Link link) {
    var project = request.plan().project();
    if (areIn(request.manifest(), link)) {
      return Optional.of(new Link(project, agent(request), listed(request), Origin.MANIFEST));
    }
    if (link.origin() != Origin.PROVIDERS
        || link.copies().isEmpty()
        || !project.equals(link.project())) {
      return Optional.empty();
    }
    var copies =
        link.copies().stream()
            .map(it -> new Copy(it.provider(), it.url(), it.project(), agents(request)))
            .toList();
    return Optional.of(new Link(project, agent(request), copies, Origin.PROVIDERS));
  }

  /** What a push to one target addresses. A listed copy gets the same as in a push to all. */
  static Copy one(PushRequest request, Link link, String provider, String url) {
    var project = request.plan().project();
    if (!areIn(request.manifest(), link) || entriesAt(request.manifest(), url, project).isEmpty()) {
      return new Copy(provider, url, project, agents(request));
    }
    var placed = placed(request, provider.isEmpty() ? url : provider, url, project);
    if (part(request, placed).plan().agents().isEmpty()) {
      throw new Failure(
          "the manifest runs no service of this push at %s: choose the deployment that the service's provider names, or change that"
              .formatted(url));
    }
    return placed;
  }

  private static List<Copy> listed(PushRequest request) {
    var copies = new LinkedHashMap<String, Copy>();
    for (var entry : entries(request.manifest())) {
      var url = BridgeUrl.parse(entry.cloudUrl()).toString();
      var copy = placed(request, entry.name().isEmpty() ? url : entry.name(), url, entry.project());
      if (!copy.agents().isEmpty()) {
        copies.putIfAbsent(url, copy);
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

  /** A copy with the services that the manifest runs there. */
  private static Copy placed(PushRequest request, String provider, String url, String project) {
    var manifest = request.manifest();
    var entries = entriesAt(manifest, url, project);
    var agents =
        agents(request).stream()
            .filter(agent -> entries.stream().anyMatch(it -> manifest.runsAt(agent, it)))
            .toList();
    var copy = new Copy(provider, url, project, agents);
    requireLinksWithin(copy, manifest);
    return copy;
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
  private static List<String> agents(PushRequest request) {
    return request.manifest() == null || request.manifest().version() == 1
        ? List.of(request.plan().agents().getFirst().name())
        : request.manifest().services().stream().map(Service::name).toList();
  }

  /** Null if the folder has several. */
  static String agent(PushRequest request) {
    var agents = agents(request);
    return agents.size() == 1 ? agents.getFirst() : null;
  }

  /** The part of a push that goes to one copy. It may have no agent. */
  static PushRequest part(PushRequest whole, Copy copy) {
    var agents =
        whole.plan().agents().stream().filter(it -> copy.agents().contains(it.name())).toList();
    return new PushRequest(
        whole.source(),
        manifestOf(copy, whole.manifest()),
        new PushPlan(copy.project(), agents, whole.plan().notes()),
        whole.flags(),
        whole.timeout(),
        whole.deleteData());
  }

  /** Projects of one name may be on different networks, so its bridge's entries come first. */
  private static Manifest manifestOf(Copy copy, Manifest whole) {
    if (whole == null) {
      return null;
    }
    var entries =
        whole.deployments().stream()
            .sorted(Comparator.comparing(it -> !url(it).equals(copy.url())))
            .toList();
    return new Manifest(
        whole.version(),
        whole.services(),
        whole.links(),
        entries,
        whole.placements(),
        whole.notes());
  }

  /**
   * What a folder remembers after a push to one place. A push to a known copy keeps the others.
   * Only copies of one project add up, so that no later push joins staging and production.
   *
   * @param isAnnounced whether {@code --provider} named the place
   */
  static Link after(Link before, String agent, Copy pushed, boolean isAnnounced) {
    var known = Objects.equals(before.agent(), agent) ? before : Link.NONE;
    if (known.copies().stream().anyMatch(it -> it.isAt(pushed.url(), pushed.project()))) {
      return new Link(pushed.project(), agent, known.copies(), known.origin());
    }
    if (!isAnnounced) {
      return new Link(pushed.project(), agent, List.of(), null);
    }
    var others =
        known.copies().stream()
            .filter(it -> it.project().equals(pushed.project()))
            .filter(it -> !it.provider().equals(pushed.provider()));
    return new Link(
        pushed.project(),
        agent,
        Stream.concat(others, Stream.of(pushed)).toList(),
        pushed.project().equals(known.project()) ? known.origin() : null);
  }

  /** A line about the folder's copies that a push has not addressed, if there are any. */
  static Optional<String> leftOut(Link before, List<Copy> addressed, Link after) {
    var others =
        before.followed().stream()
            .filter(copy -> !isAmong(copy, addressed))
            .map(
                copy ->
                    "%s (%s)%s"
                        .formatted(
                            copy.provider(),
                            copy.options(),
                            isAmong(copy, after.followed())
                                ? ""
                                : ", which the folder now forgets"))
            .toList();
    return others.isEmpty()
        ? Optional.empty()
        : Optional.of("this push did not update the copy at " + String.join(", nor at ", others));
  }

  private static boolean isAmong(Copy copy, List<Copy> others) {
    return others.stream().anyMatch(it -> it.isAt(copy.url(), copy.project()));
  }

  /** The bridges that a manifest names for a project. */
  static List<String> urls(Manifest manifest, String project) {
    return entries(manifest).stream()
        .filter(it -> it.project().equals(project) && !it.cloudUrl().isEmpty())
        .map(Copies::url)
        .toList();
  }

  private static List<Deployment> entriesAt(Manifest manifest, String url, String project) {
    return entries(manifest).stream()
        .filter(it -> url(it).equals(url) && it.project().equals(project))
        .toList();
  }

  private static List<Deployment> entries(Manifest manifest) {
    return manifest == null
        ? List.of()
        : manifest.deployments().stream().filter(Deployment::isOurs).toList();
  }

  private static String url(Deployment entry) {
    return entry.cloudUrl().replaceFirst("/+$", "");
  }
}
