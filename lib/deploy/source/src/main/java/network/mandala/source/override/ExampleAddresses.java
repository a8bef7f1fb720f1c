package network.mandala.source.override;

import java.util.LinkedHashMap;
import network.mandala.plan.Found;
import network.mandala.source.detect.Addresses;
import network.mandala.source.detect.ServiceFacts;
import network.mandala.source.detect.variable.ExampleFiles;
import network.mandala.source.detect.variable.SecretNames;

/** Finds in a service's example files the variables for a database that no other file leads to. */
record ExampleAddresses(
    Application application, DatabaseVariables variables, Compatibility compatibility) {
  /** The service, with those variables as the example has them. */
  ServiceFacts addTo(ServiceFacts service) {
    var example = ExampleFiles.of(application, service);
    var given = application.given();
    // A comment is a weak hint, so it gives no other service the login of a database.
    var offered = new LinkedHashMap<>(example.values());
    example
        .commented()
        .forEach(
            (name, value) -> {
              if (service.isMain() && !name.matches(".*" + Addresses.HOST_SUFFIX)) {
                offered.putIfAbsent(name, value);
              }
            });
    return offered.keySet().stream()
        .filter(name -> !name.matches(".*(TEST|SHADOW).*") && !given.gives(name))
        .filter(
            name ->
                !service.environment().containsKey(name)
                    && variables.leadsHere(name, offered.get(name).value()))
        .findFirst()
        .filter(
            name ->
                compatibility.allowsOnlyAddress(
                    service.agent(), variables.database().engine(), name))
        .map(name -> service.with(edit -> add(edit, name, offered.get(name), example)))
        .orElse(service);
  }

  /** DB_HOST brings the names of its login, and DB_CONNECTION=mysql. */
  static void add(
      ServiceFacts.Builder service, String name, Found<String> address, ExampleFiles example) {
    service.environment.put(name, address);
    var prefix = name.replaceFirst(Addresses.HOST_SUFFIX + "$", "");
    example
        .values()
        .forEach(
            (other, value) -> {
              if (!prefix.isEmpty()
                  && !prefix.equals(name)
                  && other.startsWith(prefix)
                  && isCopied(other, prefix, value)) {
                service.environment.putIfAbsent(other, value);
              }
            });
  }

  /** A login is replaced by the database's. Other values of a .env may be a person's own. */
  private static boolean isCopied(String name, String prefix, Found<String> value) {
    return DatabaseVariables.isLogin(name.substring(prefix.length()))
        || !(("/" + value.from()).endsWith("/.env") || SecretNames.isSecret(name, value.value()));
  }
}
