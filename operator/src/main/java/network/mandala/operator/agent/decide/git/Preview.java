package network.mandala.operator.agent.decide.git;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.agent.spec.PlannedFields;
import network.mandala.crds.agent.Access;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.Previews;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.http.Json;
import network.mandala.kubernetes.tenant.UserNamespace;
import network.mandala.operator.agent.decide.release.Releases;
import network.mandala.operator.agent.decide.release.UserNamespaceChoice;
import network.mandala.operator.reconcile.Labels;

/** The Agent of an open pull request: the parent's settings, with empty data of its own. Pure. */
public record Preview(String name, boolean fork, ObjectNode spec) {

  private static final int MOST = 10;
  private static final int LONGEST_NAME = 40;
  private static final Pattern REQUEST =
      Pattern.compile(
          Pattern.quote(ResourceAnnotations.PULL_REQUEST_PREFIX)
              + "([0-9]{1,9})=(branch|fork) (\\S+) (\\S+)");

  /** With these, the migrations of a pull request would run on the real data. */
  private static final Pattern DATABASE_VARIABLE =
      Pattern.compile(
          "(.*_)?(DATABASE|DATASOURCE|DB|POSTGRES(QL)?|MYSQL|MONGO(DB)?|REDIS)_.*|PG[A-Z]+|DIRECT_URL");

  private static final Pattern DATABASE_URL =
      Pattern.compile("(jdbc|postgres|mysql|mongodb|redis)[\\w+:]{0,40}://");
  private static final Pattern SETTING = Pattern.compile("(?<!\\w)(\\w{1,100}+)[\"']?[ \\t]*+[:=]");

  /** Whether it is the main agent of a preview. */
  public static boolean is(Agent agent) {
    return Labels.label(agent, LabelKeys.PREVIEW).equals(agent.getMetadata().getName());
  }

  static List<Preview> of(Agent parent) {
    return requests(parent).stream().limit(MOST).map(request -> of(parent, request)).toList();
  }

  /**
   * Returns the edition that the parent has served by, or an empty text. The first has no record.
   */
  public static String rulesOf(Agent parent) {
    return Optional.ofNullable(parent.getStatus())
        .filter(status -> status.git() != null && Releases.active(status.releases()).isPresent())
        .map(status -> Objects.toString(status.git().rules(), "1"))
        .orElse("");
  }

  /** A sentence to append to a message; empty if no pull request waits for its preview. */
  static String shortage(Agent parent) {
    int open = requests(parent).size();
    return open <= MOST
        ? ""
        : " Only %d of %d pull requests have a preview, which is the limit: close one, and the next gets its place."
            .formatted(MOST, open);
  }

  /** The oldest comes first. */
  private static List<Matcher> requests(Agent parent) {
    var git = parent.getSpec().source().git();
    if (git == null || git.previews() == null || git.previews() == Previews.NONE) {
      return List.of();
    }
    var annotations = parent.getMetadata().getAnnotations();
    if (!annotations
        .getOrDefault(ResourceAnnotations.PULL_REQUESTS_OF, git.url())
        .equals(git.url())) {
      return List.of();
    }
    return annotations.entrySet().stream()
        .map(entry -> REQUEST.matcher(entry.getKey() + "=" + entry.getValue()))
        .filter(Matcher::matches)
        .filter(request -> git.previews() == Previews.ALL || request.group(2).equals("branch"))
        .sorted(Comparator.comparing(request -> Integer.valueOf(request.group(1))))
        .toList();
  }

  private static Preview of(Agent parent, Matcher request) {
    boolean fork = request.group(2).equals("fork");
    var spec = PlannedFields.OF_REPOSITORY.rest(Json.PLAIN.valueToTree(parent));
    spec.remove(
        List.of(
            "domains",
            "sharedDomains",
            "scaling",
            "release",
            "restartedAt",
            "envFrom",
            "hostAliases",
            "dependsOn",
            "sharedFolders"));
    // Also what the repository set: a pull request does not decide who may call its preview.
    spec.setAll(
        Json.PLAIN
            .<ObjectNode>valueToTree(parent.getSpec())
            .retain("access", "openPaths", "price"));
    if (parent.getSpec().effectiveAccess() == Access.PRIVATE) {
      spec.set("access", Json.PLAIN.valueToTree(Access.PRIVATE));
    }
    // Else a pull request that needs root would work only until it is merged.
    if (UserNamespaceChoice.suits(parent.getSpec()) && !UserNamespace.of(parent).orElse(true)) {
      spec.put("userNamespace", false);
    }
    spec.withObjectProperty("source")
        .retain("git")
        .withObjectProperty("git")
        .put("revision", request.group(3))
        .put("requestedAt", request.group(4))
        .remove("previews");
    var variables = variablesOf(spec);
    for (var section : List.of("env", "secretEnv")) {
      spec.withObjectProperty(section)
          .properties()
          .removeIf(
              variable ->
                  (DATABASE_VARIABLE.matcher(variable.getKey()).matches()
                          || variable
                              .getValue()
                              .asText()
                              .matches("(jdbc|postgres|mysql|mongodb|redis)[\\w+:]*://.*"))
                      && !variable.getValue().asText().matches(".*\\$\\{\\{\\w+}}.*"));
    }
    variables.removeAll(variablesOf(spec));
    var files = spec.withArrayProperty("files");
    files.removeIf(
        file ->
            variables.contains(file.path("variable").asText())
                || namesDatabase(file.path("content").asText()));
    if (fork || files.isEmpty()) {
      spec.remove("files");
    }
    Stream.concat(
            spec.path("databases").valueStream(),
            Stream.of(spec.path("storage"), spec.path("frontend")))
        .filter(JsonNode::isObject)
        .forEach(part -> ((ObjectNode) part).remove(List.of("retain", "backup", "domains")));
    if (fork) {
      // Open variables often hold keys too.
      spec.remove(List.of("env", "secretEnv", "models"));
      spec.withObjectProperty("build").remove(List.of("npmrc", "pipConf"));
    }
    var suffix = "-pr-" + request.group(1);
    var name = parent.getMetadata().getName();
    return new Preview(
        name.substring(0, Math.min(name.length(), LONGEST_NAME - suffix.length())) + suffix,
        fork,
        spec);
  }

  private static Set<String> variablesOf(ObjectNode spec) {
    return Stream.of("env", "secretEnv")
        .flatMap(section -> spec.path(section).propertyStream())
        .map(Map.Entry::getKey)
        .collect(Collectors.toCollection(HashSet::new));
  }

  private static boolean namesDatabase(String text) {
    return DATABASE_URL.matcher(text).find()
        || SETTING
            .matcher(text)
            .results()
            .map(setting -> setting.group(1).toUpperCase(Locale.ROOT))
            .anyMatch(DATABASE_VARIABLE.asMatchPredicate());
  }
}
