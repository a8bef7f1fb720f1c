package network.mandala.plan;

import java.util.List;
import java.util.Optional;

/**
 * What a person says about a program beside its files. It wins over them.
 *
 * @param language of several that the folder could be
 * @param version of the language
 * @param entry the file that starts it
 * @param buildCommand in place of the usual build; blank: no build
 * @param command what starts it, for a shell
 * @param builder image of the Cloud Native Buildpacks that build it, in place of all rules
 * @param release runs apart from the start command, in place of what the files say; its tools stay
 *     installed
 * @param ports an empty list for a worker
 */
public record PlanRequest(
    Optional<Language> language,
    Optional<Found<String>> version,
    Optional<Found<String>> entry,
    Optional<Found<String>> buildCommand,
    Optional<Found<String>> command,
    Optional<Found<String>> builder,
    Optional<String> release,
    Optional<Found<List<Integer>>> ports) {

  /** Nothing is said: the files decide. */
  public static final PlanRequest NONE =
      new PlanRequest(
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty());

  public PlanRequest withLanguage(Language chosen) {
    return new PlanRequest(
        Optional.of(chosen), version, entry, buildCommand, command, builder, release, ports);
  }

  public PlanRequest withVersion(String chosen, String from) {
    return new PlanRequest(
        language,
        Optional.of(new Found<>(chosen, from)),
        entry,
        buildCommand,
        command,
        builder,
        release,
        ports);
  }

  public PlanRequest withEntry(String chosen, String from) {
    return new PlanRequest(
        language,
        version,
        Optional.of(new Found<>(chosen, from)),
        buildCommand,
        command,
        builder,
        release,
        ports);
  }

  public PlanRequest withBuildCommand(String chosen, String from) {
    return new PlanRequest(
        language,
        version,
        entry,
        Optional.of(new Found<>(chosen, from)),
        command,
        builder,
        release,
        ports);
  }

  public PlanRequest withCommand(String chosen, String from) {
    return new PlanRequest(
        language,
        version,
        entry,
        buildCommand,
        Optional.of(new Found<>(chosen, from)),
        builder,
        release,
        ports);
  }

  /** Without release and ports. */
  public PlanRequest(
      Optional<Language> language,
      Optional<Found<String>> version,
      Optional<Found<String>> entry,
      Optional<Found<String>> buildCommand,
      Optional<Found<String>> command,
      Optional<Found<String>> builder) {
    this(
        language,
        version,
        entry,
        buildCommand,
        command,
        builder,
        Optional.empty(),
        Optional.empty());
  }

  public PlanRequest withRelease(String chosen) {
    return new PlanRequest(
        language, version, entry, buildCommand, command, builder, Optional.of(chosen), ports);
  }

  public PlanRequest withBuilder(Found<String> chosen) {
    return new PlanRequest(
        language, version, entry, buildCommand, command, Optional.of(chosen), release, ports);
  }

  public PlanRequest withPorts(Found<List<Integer>> chosen) {
    return new PlanRequest(
        language, version, entry, buildCommand, command, builder, release, Optional.of(chosen));
  }

  /** False if it asks for something that only a build without a Dockerfile can do. */
  public boolean allowsDockerfile() {
    return builder.isEmpty()
        && language
            .map(Language.DOCKER::equals)
            .orElse(entry.isEmpty() && buildCommand.isEmpty() && version.isEmpty());
  }

  /** Returns the step of the build command. A blank one has none. */
  public Optional<Step> buildStep() {
    return buildCommand
        .filter(build -> !build.value().isBlank())
        .map(build -> Step.build(build.value(), build.from()));
  }
}
