package network.mandala.source.detect.compose;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mandala.plan.Found;
import network.mandala.source.detect.Facts;
import network.mandala.source.detect.ServiceFacts;

/** Decides which services of a template get a URL, and what its variables for addresses hold. */
final class TemplateUrls {
  private static final int HTTP_PORT = 80;

  /** Nothing, a path, or another such variable, as written or as filled in. */
  private static final Pattern ASKS = Pattern.compile("(/.*)?|\\$\\{{0,2}SERVICE_(URL|FQDN)_.*");

  /**
   * @param path empty, or with its first slash
   */
  private record Owner(String service, int port, String path) {}

  private final ComposeProject project;

  /** By {@link TemplateAddress#name}, in the order of the file. */
  private final Map<String, Owner> owners = new LinkedHashMap<>();

  /**
   * @param named the variables that any service refers to
   */
  TemplateUrls(ComposeProject project, List<String> named) {
    this.project = project;
    var services = project.found().services.stream().map(ServiceFacts::name).toList();
    for (var service : services) {
      project
          .service(service)
          .path("environment")
          .forEachEntry(
              (name, value) ->
                  TemplateAddress.find(name)
                      .filter(_ -> asksForAddress(service, name, value.asText("")))
                      .ifPresent(address -> declare(service, address, value.asText(""))));
    }
    named.stream()
        .flatMap(name -> TemplateAddress.find(name).stream())
        .forEach(address -> refer(address, services));
  }

  /** False if the file has a value of its own for it. One that the push gives changes nothing. */
  boolean asksForAddress(String service, String name, String value) {
    return TemplateAddress.find(name).isPresent()
        && (ASKS.matcher(value).matches()
            || (project.given().gives(name)
                && project
                    .template()
                    .written(service, name)
                    .filter(ASKS.asMatchPredicate())
                    .isPresent()));
  }

  private void declare(String service, TemplateAddress address, String value) {
    var path = value.matches("/[\\w.~/-]{1,200}") ? value : "";
    var first = owners.putIfAbsent(address.name(), new Owner(service, address.port(), path));
    if (first == null) {
      return;
    }
    if (first.service().equals(service)) {
      refer(address, List.of());
    } else if (!path.equals(first.path())
        || (address.port() > 0 && first.port() > 0 && address.port() != first.port())) {
      project.problem(
          service,
          "paths",
          "Its SERVICE_URL_%s has the host of %s with another path or port, and here a host leads to one service. Give it a name of its own, or put a proxy in front of both.",
          address.name(),
          first.service());
    }
  }

  /** A name that no service declares means the service of that name. */
  private void refer(TemplateAddress address, List<String> services) {
    services.stream()
        .filter(service -> TemplateAddress.nameOf(service).equals(address.name()))
        .findFirst()
        .ifPresent(service -> owners.putIfAbsent(address.name(), new Owner(service, 0, "")));
    owners.computeIfPresent(
        address.name(),
        (_, owner) ->
            owner.port() == 0 ? new Owner(owner.service(), address.port(), owner.path()) : owner);
  }

  /**
   * Empty if the variable is no address of the template's. No value has a port, because every URL
   * is served at the usual one.
   *
   * @param user the service that has the variable
   */
  Optional<String> valueOf(String variable, String user) {
    if (TemplateVariables.OWN_ADDRESS.containsKey(variable)) {
      return Optional.of(
          of(user).findAny().isEmpty()
              ? ""
              : reference(user, TemplateVariables.OWN_ADDRESS.get(variable)));
    }
    return TemplateAddress.find(variable)
        .flatMap(
            address ->
                Optional.ofNullable(owners.get(address.name()))
                    .map(owner -> valueOf(variable, address, owner)));
  }

  private String valueOf(String variable, TemplateAddress address, Owner owner) {
    int served =
        of(owner.service()).mapToInt(Owner::port).filter(it -> it > 0).findFirst().orElse(0);
    int asked = address.port() > 0 ? address.port() : owner.port();
    if (asked > 0 && asked != served) {
      project.warn(
          "%s asks for a URL to port %d of %s, and gets the one to port %d, since an agent has one URL."
              .formatted(variable, asked, owner.service(), served),
          "If callers outside the project need that port, add a proxy with a URL of its own as another service.");
    }
    return reference(owner.service(), address.part()) + owner.path();
  }

  private static String reference(String service, String part) {
    return Facts.reference("@" + service + "." + part);
  }

  /** Gives it a URL to its first port if it asks for one, and otherwise closes it. */
  void expose(ServiceFacts.Builder service) {
    boolean hasUrl = of(service.name).findAny().isPresent();
    if (!hasUrl && !service.localPorts.isEmpty()) {
      project.note(
          "Only the project reaches the ports of %s, which has no SERVICE_URL variable. 'public: true' in mandala-app.yaml gives the first one a URL.",
          service.name);
    }
    service.published = project.said(hasUrl);
    service.localPorts.clear();
    if (hasUrl) {
      var others = List.copyOf(service.ports.values());
      service.ports.clear();
      of(service.name)
          .filter(owner -> owner.port() > 0)
          .forEach(owner -> service.listen(project.said(owner.port())));
      if (service.ports.isEmpty()) {
        service.listen(unnamedPort(service.name, others));
      }
      others.forEach(service::listen);
    }
  }

  /** The comment at the top describes the first service with a URL. */
  private Found<Integer> unnamedPort(String service, List<Found<Integer>> own) {
    var comment = project.template().port().map(project::said);
    return comment
        .filter(_ -> owners.values().iterator().next().service().equals(service))
        .or(() -> own.stream().findFirst())
        .or(() -> comment)
        .orElseGet(
            () -> {
              project.note(
                  "%s names no port for the URL of %s, so it leads to %d. A name such as SERVICE_URL_APP_3000 states another.",
                  project.path(), service, HTTP_PORT);
              return Found.guessed(HTTP_PORT, project.path());
            });
  }

  private Stream<Owner> of(String service) {
    return owners.values().stream().filter(owner -> owner.service().equals(service));
  }
}
