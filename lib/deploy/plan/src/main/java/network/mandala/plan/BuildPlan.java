package network.mandala.plan;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import network.mandala.http.Json;

/**
 * How a folder of source becomes a program that runs.
 *
 * @param version of the language, one of {@link Language#versions}; empty for those that have none
 * @param packageManager what installs the dependencies; empty: there is nothing to install
 * @param steps in order
 * @param processes what can be started; the first is what the agent runs. Empty: it is a site, or a
 *     Dockerfile starts a server
 * @param site in place of processes: what the build makes is served
 * @param environment variables of the program, over which those of the tenant win
 * @param port where it listens, when its files say so and it does not read PORT
 * @param healthCheck a path that answers when the program is well
 * @param notes what a person should know before anything is sent
 */
public record BuildPlan(
    Language language,
    Optional<Found<String>> version,
    Optional<Found<String>> packageManager,
    List<Step> steps,
    List<Process> processes,
    Optional<Site> site,
    Map<String, String> environment,
    Optional<Found<Integer>> port,
    Optional<Found<String>> healthCheck,
    List<String> notes) {

  public BuildPlan {
    steps = List.copyOf(steps);
    processes = List.copyOf(processes);
    environment = Collections.unmodifiableMap(new TreeMap<>(environment));
    notes = List.copyOf(notes);
  }

  /**
   * Stands for all of the plan that goes into an image: with equal digests, the same is run to
   * build it and to start it. 64 hexadecimal digits.
   */
  public String digest() {
    var decisive =
        List.of(
            language.word(),
            steps.stream().map(step -> step.kind() + " " + step.command()).toList(),
            processes.stream().limit(1).map(Process::command).toList(),
            site.map(Site::directory).stream().toList(),
            new TreeMap<>(environment));
    try {
      return HexFormat.of()
          .formatHex(MessageDigest.getInstance("SHA-256").digest(Json.bytes(decisive)));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }

  /** The same plan for an agent without a port. */
  public BuildPlan asWorker() {
    var workers =
        processes.stream()
            .map(
                it ->
                    it.listens() ? new Process(Process.WORKER, it.command(), false, it.from()) : it)
            .toList();
    return new BuildPlan(
        language,
        version,
        packageManager,
        steps,
        workers,
        site,
        environment,
        port,
        healthCheck,
        notes);
  }

  /** None for a worker; empty if it listens where it is told to. */
  public Optional<List<Integer>> ports() {
    return processes.isEmpty() || processes.getFirst().listens()
        ? port.map(found -> List.of(found.value()))
        : Optional.of(List.of());
  }
}
