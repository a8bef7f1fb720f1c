package network.mandala.source.application;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Host names in the values of variables. */
final class Addresses {
  static final String HOST_SUFFIX = "(HOST|HOSTNAME|SERVER|ADDR|ADDRESS)";
  private static final Pattern LOCAL =
      Pattern.compile("http://(?:localhost|127\\.0\\.0\\.1):(\\d+)");

  private Addresses() {}

  /** Stands for the managed database until it has a name. */
  static String localUrl(Engine engine) {
    return (engine == Engine.MONGO
            ? "mongodb"
            : engine == Engine.POSTGRES ? "postgresql" : engine.word())
        + "://localhost";
  }

  /** A database on localhost, or under a name without dots. */
  static boolean isLocalDatabase(String value) {
    return Engine.ofUrl(value).isPresent()
        && withoutLogin(value).matches(".*://([\\w-]+|127\\.0\\.0\\.1)([:/?].*)?");
  }

  static String withoutLogin(String value) {
    return value.replaceFirst("://[^/]*@", "://");
  }

  /** A bare word counts only in a variable for a host: DB_CLIENT=postgres names none. */
  static boolean namesHost(String name, String value, String host) {
    return inAddress(host).matcher(value).find()
        || (value.equals(host) && name.matches(".*" + HOST_SUFFIX));
  }

  private static Pattern inAddress(String host) {
    return Pattern.compile(
        "(?<=://|@)%1$s(?=:\\d|[/?,]|:\\$|$)|(?<=^|,)%1$s(?=:\\d)".formatted(Pattern.quote(host)));
  }

  /**
   * Lets a service find the others, by the values of its variables and by the names in its code.
   */
  static void connect(Service service, List<Service> all) {
    for (var other : all) {
      for (var host : other.hostNames) {
        var port = Pattern.compile("(?:^|[/@,])" + Pattern.quote(host) + ":(\\d{2,5})\\b");
        service
            .environment
            .values()
            .forEach(
                value ->
                    port.matcher(value)
                        .results()
                        .map(found -> Integer.valueOf(found.group(1)))
                        .filter(number -> number != 80 || !other.published)
                        .forEach(other.ports::add));
        service.environment.replaceAll(
            (name, value) ->
                !namesHost(name, value, host)
                    ? value
                    : value.equals(host)
                        ? other.agent
                        : inAddress(host).matcher(value).replaceAll(other.agent));
        if (other != service) {
          alias(service, host, other.agent);
        }
      }
      service.environment.replaceAll(
          (_, value) ->
              LOCAL
                  .matcher(
                      value.replace(
                          "{{@" + other.name + ".MANDALA_", "{{" + other.agent + ".MANDALA_"))
                  .replaceAll(
                      found ->
                          Matcher.quoteReplacement(
                              other.published && other.localPorts.contains(found.group(1))
                                  ? other.reference("MANDALA_ORIGIN")
                                  : found.group())));
    }
    service.environment.replaceAll(
        (name, value) ->
            name.endsWith("ALLOWED_HOSTS") && value.contains("localhost") ? "*" : value);
  }

  /** Kubernetes takes no underscores in host names. */
  static void alias(Service service, String host, String target) {
    if (host.matches("[a-z0-9]([a-z0-9.-]*[a-z0-9])?") && !host.equals(target)) {
      service.spec.withObjectProperty("hostAliases").put(host, target);
    }
  }
}
