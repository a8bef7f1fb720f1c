package network.mandala.agent.application;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.metadata.ResourceAnnotations;

/**
 * One push or commit of an application. Each of its Agents gets it in the same write as its spec.
 *
 * @param agents the main one first
 */
public record ApplicationVersion(String id, List<String> agents) {

  private static final Pattern FORM = Pattern.compile("[a-z0-9]{1,63}( [a-z0-9.-]{1,63}){1,100}");

  public ApplicationVersion {
    agents = List.copyOf(agents);
  }

  /**
   * Empty for an Agent that was written by hand, from a manifest, or by an earlier release, and for
   * a copy under another name.
   */
  public static Optional<ApplicationVersion> of(Agent agent) {
    return parse(AgentFacts.annotation(agent, ResourceAnnotations.APPLICATION_VERSION))
        .filter(version -> version.agents().contains(AgentFacts.name(agent)));
  }

  /** Empty unless the text has the annotation's form. */
  public static Optional<ApplicationVersion> parse(String text) {
    return Optional.of(text)
        .filter(FORM.asMatchPredicate())
        .map(valid -> List.of(valid.split(" ", -1)))
        .map(words -> new ApplicationVersion(words.getFirst(), words.subList(1, words.size())));
  }

  /**
   * The same content keeps its version, so pushing again completes a push that broke off. Content
   * that returns later gets a new one, because variables may have changed meanwhile.
   *
   * @param previous the main Agent's annotation, which may be empty
   * @param content all that is pushed, without secrets
   */
  public static ApplicationVersion after(String previous, String content, List<String> agents) {
    var ofContent = hash(agents + content);
    return parse(previous)
        .filter(same -> same.id().startsWith(ofContent))
        .orElseGet(() -> new ApplicationVersion(ofContent + hash(previous), agents));
  }

  public String main() {
    return agents.getFirst();
  }

  public List<String> services() {
    return agents.subList(1, agents.size());
  }

  public String annotation() {
    return id + " " + String.join(" ", agents);
  }

  private static String hash(String text) {
    return UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).toString().substring(0, 8);
  }
}
