package network.mandala.agent.application;

import static network.mandala.agent.application.AgentFacts.annotation;
import static network.mandala.agent.application.AgentFacts.name;
import static network.mandala.agent.application.AgentFacts.served;
import static network.mandala.agent.application.AgentFacts.status;

import java.util.List;
import java.util.Optional;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.Release;
import network.mandala.crds.agent.ServedVersion;
import network.mandala.crds.metadata.ResourceAnnotations;

/** What a service runs while its main agent is rolled back. Pure. */
public sealed interface Pairing {

  /** This release has served together with that of the main agent. */
  record Together(String release) implements Pairing {}

  /** Nothing says which release belongs, or that one is gone, so it stays at the one it serves. */
  record Unknown(String release) implements Pairing {}

  /** It had no release then, so it is stopped. */
  record Absent() implements Pairing {}

  /** It has left the files, or is still on its way to that very version. */
  record Free() implements Pairing {}

  /**
   * By the release that the main agent serves, so that the services also follow a rollback that is
   * refused or undone.
   */
  static Pairing of(Agent service, Agent main) {
    return of(
        service,
        main,
        status(main).release(),
        annotation(main, ResourceAnnotations.ROLLBACK_VERSION));
  }

  /**
   * @param release of the main agent
   * @param version as in {@link ResourceAnnotations#ROLLBACK_VERSION}; may be empty
   */
  static Pairing of(Agent service, Agent main, String release, String version) {
    var history = historyFrom(main, release, version);
    if (history.isEmpty()) {
      return withoutHistory(service, main, release);
    }
    var then = history.getFirst();
    if (!then.services().contains(name(service))) {
      return ApplicationVersion.of(main)
              .filter(now -> now.agents().contains(name(service)))
              .isPresent()
          ? new Absent()
          : new Free();
    }
    if (releaseIn(service, then).isEmpty()
        && ApplicationVersion.of(service).filter(own -> own.id().equals(then.id())).isPresent()) {
      return new Free();
    }
    // A service that did not come up in a version went on with its release of an earlier one.
    return history.stream()
        .flatMap(earlier -> releaseIn(service, earlier).stream())
        .findFirst()
        .filter(id -> served(service).anyMatch(kept -> kept.id().equals(id)))
        .<Pairing>map(Together::new)
        .orElseGet(() -> unknown(service));
  }

  /** The main agent's record of that release, and all that are older. */
  static List<ServedVersion> historyFrom(Agent main, String release, String version) {
    var all = status(main).versions();
    var ofRelease = all.stream().filter(entry -> entry.release().equals(release)).toList();
    return ofRelease.stream()
        .filter(entry -> entry.id().equals(version))
        .findFirst()
        .or(() -> ofRelease.stream().findFirst())
        .map(entry -> all.subList(all.indexOf(entry), all.size()))
        .orElse(List.of());
  }

  private static Optional<String> releaseIn(Agent service, ServedVersion ofMain) {
    return status(service).versions().stream()
        .filter(own -> own.id().equals(ofMain.id()))
        .map(ServedVersion::release)
        .findFirst();
  }

  /** Releases from before these records have at most their commit. */
  private static Pairing withoutHistory(Agent service, Agent main, String release) {
    return served(main)
        .filter(known -> known.id().equals(release) && known.commit() != null)
        .flatMap(known -> served(service).filter(own -> known.commit().equals(own.commit())))
        .findFirst()
        .<Pairing>map(own -> new Together(own.id()))
        .orElseGet(() -> unknown(service));
  }

  private static Pairing unknown(Agent service) {
    return served(service)
        .map(Release::id)
        .filter(id -> id.equals(status(service).release()))
        .findFirst()
        .<Pairing>map(Unknown::new)
        .orElseGet(Absent::new);
  }
}
