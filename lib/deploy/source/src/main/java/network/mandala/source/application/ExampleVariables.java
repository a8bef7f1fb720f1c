package network.mandala.source.application;

import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mandala.source.SourceFiles;

/**
 * What .env.example says: the databases, keys and addresses that a program expects. Its other
 * values are for development, and are not taken.
 */
final class ExampleVariables {
  private static final Pattern PLACEHOLDER =
      Pattern.compile(
          "(?i)^\\s*$|^-+$|\\*\\*\\*|\\.\\.\\.|xxx|<.*>|your[-_ ]|change[-_ ]?(me|this)|replace");
  private static final Pattern OWN_URL =
      Pattern.compile(
          "(NEXT_PUBLIC_|PUBLIC_|VITE_)?((BASE|APP|SITE|ROOT|PUBLIC|NEXTAUTH|AUTH|BETTER_AUTH)_URL|ORIGIN|SITE_ROOT|DEFAULT_DOMAIN)");

  private ExampleVariables() {}

  static boolean needsValue(String name, String value) {
    return PLACEHOLDER.matcher(value).find() || SecretNames.isSecret(name, value);
  }

  /**
   * Adds only what the service lacks. A .env that the Dockerfile copies counts as an example too.
   */
  static void addTo(Application application, Service service) {
    var files = application.files.in(service.directory);
    var file =
        files
            .first(
                ".env.example",
                ".env.sample",
                ".env.template",
                ".example.env",
                "example.env",
                "env.example",
                ".env.local.example")
            .or(
                () ->
                    files
                        .first(".env")
                        .filter(
                            name ->
                                ServiceBuild.copies(files.text("Dockerfile").orElse(""), name)));
    file.map(name -> Application.resolve(service.directory, name))
        .ifPresent(
            path ->
                application
                    .dotenv(path)
                    .forEach(
                        (name, value) -> {
                          if (!service.environment.containsKey(name)
                              && !application.given.gives(name)) {
                            add(application, service, files, name, value, path);
                          }
                          if (files
                              .text("package.json")
                              .filter(
                                  text ->
                                      text.contains("\"next\"")
                                          || text.contains("\"@sveltejs/kit\""))
                              .isPresent()) {
                            // These frameworks load the server's code while they build.
                            service.buildVariables.add(name);
                          }
                        }));
  }

  private static void add(
      Application application,
      Service service,
      SourceFiles files,
      String name,
      String value,
      String path) {
    boolean blank = value.isBlank();
    var engine =
        Engine.ofUrl(value)
            .filter(_ -> !name.matches(".*(TEST|SHADOW).*"))
            .or(
                () ->
                    Stream.of(Engine.values())
                        .filter(
                            one ->
                                (blank || PLACEHOLDER.matcher(value).find())
                                    && one != Engine.REDIS
                                    && name.matches(".*UR[LI]")
                                    && one.isAddress(name)
                                    && one.hasDriverIn(files))
                        .findFirst());
    if (engine.isPresent()) {
      // What runs already has found its database in another way.
      if (!application.given.served()
          || application.given.databases().contains(engine.get().word())) {
        application.addDatabase(engine.get(), name + " in " + path);
      }
      service.environment.put(
          name,
          Engine.ofUrl(value).isPresent()
              ? value.replaceFirst("(\\+srv)?://.*", "://localhost")
              : Addresses.localUrl(engine.get()));
    } else if (SecretNames.canBeGenerated(name) && (!blank || application.services.size() == 1)) {
      service.generated.add(name);
    } else if (OWN_URL.matcher(name).matches()
        && value.matches("(http://)?(localhost|127\\.0\\.0\\.1)(:\\d+)?/?")) {
      service.environment.put(
          name,
          Application.reference(value.startsWith("http") ? "MANDALA_ORIGIN" : "MANDALA_HOST"));
    } else if (blank || needsValue(name, value)) {
      application.optional.add(name);
    }
  }
}
