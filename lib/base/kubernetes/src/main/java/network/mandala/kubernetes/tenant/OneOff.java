package network.mandala.kubernetes.tenant;

import java.time.Instant;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.metadata.ResourceAnnotations;

/**
 * A request for a one-off pod, as an annotation of its Agent. It expires, so that the pod of a
 * client that has died ends too.
 *
 * @param target {@link #RELEASE}, {@link #VOLUME} or a database engine
 */
public record OneOff(String id, String target, Instant until) {
  public static final String RELEASE = "release";
  public static final String VOLUME = "volume";
  public static final String ID = "[0-9a-f]{8}";
  public static final int MAX_PER_AGENT = 5;
  private static final Pattern FORM =
      Pattern.compile(
          Pattern.quote(ResourceAnnotations.ONE_OFF_PREFIX)
              + "("
              + ID
              + ")=([a-z]+) ([0-9]{1,11})");

  /** Includes expired ones, and skips malformed ones. */
  public static List<OneOff> of(Agent agent) {
    return Stream.ofNullable(agent.getMetadata().getAnnotations())
        .flatMap(all -> all.entrySet().stream())
        .filter(entry -> entry.getKey().startsWith(ResourceAnnotations.ONE_OFF_PREFIX))
        .map(entry -> FORM.matcher(entry.getKey() + "=" + entry.getValue()))
        .filter(Matcher::matches)
        .map(
            parts ->
                new OneOff(
                    parts.group(1),
                    parts.group(2),
                    Instant.ofEpochSecond(Long.parseLong(parts.group(3)))))
        .toList();
  }

  public static List<OneOff> active(Agent agent, Instant now) {
    return of(agent).stream()
        .filter(request -> request.until.isAfter(now))
        .limit(MAX_PER_AGENT)
        .toList();
  }

  /** Whether an export or an import is at work. A suspended agent's databases run meanwhile. */
  public static boolean copiesData(Agent agent, Instant now) {
    return active(agent, now).stream().anyMatch(request -> request.target.equals(VOLUME));
  }

  public static String annotation(String id) {
    return ResourceAnnotations.ONE_OFF_PREFIX + id;
  }

  public static String jobName(String agent, String id) {
    return agent + "-run-" + id;
  }

  public String value() {
    return target + " " + until.getEpochSecond();
  }
}
