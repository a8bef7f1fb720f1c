package network.mandala.source.override;

import java.util.stream.Stream;
import network.mandala.plan.Found;
import network.mandala.plan.ServicePlan.Volume;
import network.mandala.source.SourcePaths;
import network.mandala.source.detect.Engine;
import network.mandala.source.detect.Facts;
import network.mandala.source.detect.Precedence;
import network.mandala.source.detect.ServiceFacts;

/** What the person's options say about the main service and the databases. */
final class StatedOptions {
  private StatedOptions() {}

  static Facts apply(Application application, Facts facts) {
    var choice = application.options();
    var result = facts.toBuilder();
    var stated = read(application);
    result.services.replaceAll(
        service ->
            service.isMain()
                ? staysAServer(Precedence.apply(stated, service))
                : staysAServer(service));
    Stream.of(Engine.values())
        .filter(engine -> choice.databases().contains(engine.word()))
        .forEach(engine -> result.addDatabase(Found.stated(engine, "{DATABASE}")));
    return result.build();
  }

  private static ServiceFacts read(Application application) {
    var choice = application.options();
    var main = new ServiceFacts.Builder("");
    choice.volumes().forEach(folder -> main.keep(Found.stated(new Volume("", folder), "{VOLUME}")));
    if (choice.release() != null) {
      main.release = Found.stated(choice.release(), "{RELEASE}");
    }
    if (choice.published() != null) {
      main.published = Found.stated(choice.published(), "{PUBLIC}");
    }
    if (choice.dockerfile() != null) {
      main.dockerfile =
          Found.stated(
              SourcePaths.resolve(application.folder(), choice.dockerfile()), "{DOCKERFILE}");
    }
    return main.build();
  }

  /** The folder's own program keeps the port of its plan when it loses its URL. */
  private static ServiceFacts staysAServer(ServiceFacts program) {
    if (program.isPublished() || !program.name().isEmpty()) {
      return program;
    }
    return program.with(
        service -> {
          service.published = program.published().with(true);
          service.internal = service.published;
        });
  }
}
