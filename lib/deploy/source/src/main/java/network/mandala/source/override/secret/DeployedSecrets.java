package network.mandala.source.override.secret;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mandala.source.detect.Constraints;

/** Tells which deployed variable refers to which generated secret. */
public record DeployedSecrets(String main, Constraints constraints) {
  /** A reference, with the text that a {@link SecretForm} puts around it. */
  private static final Pattern USE =
      Pattern.compile(
          "(?:base64:|^\\[\"(?=[^\"]{1,300}}}\"]$))?\\$\\{\\{(?:([a-z][-a-z0-9]{0,39})\\.)?(\\w++)}}(?:-Aa1|(?<=^\\[\"\\$\\{\\{[^\"]{1,300})\"]$)?");

  /**
   * @param text what stands for the secret in a value, as every service can write it
   */
  public record Use(String secret, String text) {}

  /** The variables of an Agent that refer to a generated secret. */
  public Map<String, String> of(String agent) {
    var variables = new TreeMap<>(constraints.variablesOf(agent));
    variables.values().removeIf(value -> in(agent, value).isEmpty());
    return variables;
  }

  public Optional<Use> find(String agent, String variable) {
    return in(agent, constraints.variablesOf(agent).getOrDefault(variable, "")).stream()
        .findFirst();
  }

  /** The deployed secrets in a value of that Agent. */
  public List<Use> in(String agent, String value) {
    return USE.matcher(value)
        .results()
        .filter(use -> isDeployed(agent, use))
        .map(
            use ->
                new Use(
                    use.group(2),
                    use.group(1) == null
                        ? use.group().replace("${{", "${{" + agent + ".")
                        : use.group()))
        .toList();
  }

  /** Gives each secret in a planned value the form that it has in these uses. */
  public static String inFormOf(List<Use> uses, String planned) {
    return USE.matcher(planned)
        .replaceAll(
            found ->
                Matcher.quoteReplacement(
                    uses.stream()
                        .filter(use -> use.secret().equals(found.group(2)))
                        .map(Use::text)
                        .findFirst()
                        .orElse(found.group())));
  }

  private boolean isDeployed(String agent, MatchResult use) {
    return (use.group(1) == null ? agent : use.group(1)).equals(main)
        && constraints.generated().contains(use.group(2));
  }
}
