package network.mandala.source.detect;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mandala.plan.Found;

/**
 * Lets services find each other, by the values of their variables and by the names in their code.
 */
public final class ServiceAddresses {
  private static final Pattern LOCAL =
      Pattern.compile("http://(?:localhost|127\\.0\\.0\\.1):(\\d+)");

  private ServiceAddresses() {}

  public static Facts connectAll(Facts facts) {
    var all = facts.services();
    return facts.mapServices(
        service ->
            service.with(
                edit -> {
                  all.forEach(caller -> addCalledPorts(edit, caller));
                  all.forEach(other -> connect(edit, other));
                  edit.rewriteVariables(
                      (name, value) ->
                          name.endsWith("ALLOWED_HOSTS") && value.contains("localhost")
                              ? "*"
                              : value);
                }));
  }

  /** A service listens where others call it. */
  private static void addCalledPorts(ServiceFacts.Builder service, ServiceFacts caller) {
    for (var host : service.hostNames) {
      var port = Pattern.compile("(?:^|[/@,])" + Pattern.quote(host) + ":(\\d{2,5})\\b");
      for (var variable : caller.environment().values()) {
        port.matcher(variable.value())
            .results()
            .map(found -> Integer.valueOf(found.group(1)))
            .filter(number -> number != 80 || !service.published.value())
            .forEach(number -> service.listen(Found.guessed(number, variable.from())));
      }
    }
  }

  private static void connect(ServiceFacts.Builder service, ServiceFacts other) {
    for (var host : other.hostNames()) {
      service.rewriteVariables(
          (name, value) -> Addresses.withHost(name, value, host, other.agent()));
      if (!other.agent().equals(service.agent)) {
        Addresses.alias(service, host, other.agent());
      }
    }
    service.rewriteVariables(
        (_, value) ->
            LOCAL
                .matcher(
                    value.replace(
                        "{{@" + other.name() + ".MANDALA_", "{{" + other.agent() + ".MANDALA_"))
                .replaceAll(
                    found ->
                        Matcher.quoteReplacement(
                            other.isPublished() && other.localPorts().contains(found.group(1))
                                ? other.reference("MANDALA_ORIGIN")
                                : found.group())));
  }
}
