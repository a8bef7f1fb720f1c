package network.mandala.agent.application;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.ServedVersion;

/** Says which folders hold the data of an application. Pure. */
final class HeldVolumes {
  private HeldVolumes() {}

  /**
   * An agent that has never served has no data, so a mistake in a first push can be corrected.
   *
   * @param deployed the Agents of the project
   */
  static List<NamedVolume> of(String application, List<Agent> deployed) {
    var main =
        deployed.stream().filter(agent -> AgentFacts.name(agent).equals(application)).toList();
    var served =
        Stream.concat(main.stream(), Applications.allServicesOf(application, deployed).stream())
            .filter(agent -> !agent.isMarkedForDeletion() && AgentFacts.hasServed(agent))
            .toList();
    var versions = main.stream().flatMap(HeldVolumes::servicesByVersion).toList();
    Map<String, Set<String>> holders =
        served.stream()
            .flatMap(agent -> NamedVolume.of(agent).stream())
            .collect(
                Collectors.groupingBy(
                    NamedVolume::name, Collectors.mapping(NamedVolume::agent, Collectors.toSet())));
    return served.stream()
        .flatMap(
            agent ->
                NamedVolume.of(agent).stream()
                    .filter(
                        volume ->
                            volume.name().isEmpty()
                                || !isReplaced(
                                    agent,
                                    holders.getOrDefault(volume.name(), Set.of()),
                                    versions)))
        .toList();
  }

  /**
   * A service can begin to serve after another has taken its place and its volume. Services that
   * were in the files together each have their own data, even under one name.
   *
   * @param holders the agents that have a volume of this name
   */
  private static boolean isReplaced(Agent agent, Set<String> holders, List<List<String>> versions) {
    var latestHolders =
        versions.stream()
            .map(services -> services.stream().filter(holders::contains).toList())
            .filter(services -> !services.isEmpty())
            .findFirst();
    var own = ApplicationVersion.of(agent);
    if (Applications.mainOf(agent).isEmpty() || latestHolders.isEmpty() || own.isEmpty()) {
      return false;
    }
    return Stream.concat(Stream.of(own.get().agents()), versions.stream())
        .filter(services -> services.contains(AgentFacts.name(agent)))
        .allMatch(services -> Collections.disjoint(services, latestHolders.get()));
  }

  /** The newest version comes first. */
  private static Stream<List<String>> servicesByVersion(Agent main) {
    return Stream.concat(
        ApplicationVersion.of(main).map(ApplicationVersion::services).stream(),
        AgentFacts.status(main).versions().stream().map(ServedVersion::services));
  }
}
