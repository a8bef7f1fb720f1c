package network.mandala.source.detect.node;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import network.mandala.plan.Found;
import network.mandala.plan.Site;

/**
 * How what a framework builds is run or served for others.
 *
 * @param command what starts its server
 * @param site the files that it makes, when it has no server
 * @param problem why neither of them is there
 * @param environment what its server needs to be reached
 * @param build the command that builds it when package.json has no script for that
 * @param buildEnvironment variables of the build alone
 * @param finish commands after the build
 * @param replaces the start commands in its place that would not do here, as a regular expression
 */
record Production(
    Optional<Found<String>> command,
    Optional<Site> site,
    Optional<String> problem,
    Map<String, String> environment,
    String build,
    Map<String, String> buildEnvironment,
    List<String> finish,
    String replaces) {

  private static Production of(
      Optional<Found<String>> command,
      Optional<Site> site,
      Optional<String> problem,
      String build) {
    return new Production(command, site, problem, Map.of(), build, Map.of(), List.of(), "");
  }

  static Production server(String command, String from, String build) {
    return of(Optional.of(new Found<>(command, from)), Optional.empty(), Optional.empty(), build);
  }

  static Production pages(String directory, boolean singlePage, String from, String build) {
    var site = new Site(SourceText.normalize(directory), singlePage, from);
    return of(Optional.empty(), Optional.of(site), Optional.empty(), build);
  }

  /** What it builds is for another place. */
  static Production unusable(String problem) {
    return of(Optional.empty(), Optional.empty(), Optional.of(problem), "");
  }

  Production with(String name, String value) {
    return new Production(
        command,
        site,
        problem,
        more(environment, name, value),
        build,
        buildEnvironment,
        finish,
        replaces);
  }

  Production withBuild(String name, String value) {
    return new Production(
        command,
        site,
        problem,
        environment,
        build,
        more(buildEnvironment, name, value),
        finish,
        replaces);
  }

  Production finishedBy(String... commands) {
    return new Production(
        command, site, problem, environment, build, buildEnvironment, List.of(commands), replaces);
  }

  Production inPlaceOf(String commands) {
    return new Production(
        command, site, problem, environment, build, buildEnvironment, finish, commands);
  }

  private static Map<String, String> more(Map<String, String> all, String name, String value) {
    var more = new TreeMap<>(all);
    more.put(name, value);
    return more;
  }
}
