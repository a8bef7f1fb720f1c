package network.mandala.source.override.stated;

import java.util.Optional;
import network.mandala.plan.Found;
import network.mandala.plan.Language;
import network.mandala.plan.PlanRequest;
import network.mandala.source.detect.ServiceFacts;
import network.mandala.source.planfile.PlanFile;
import network.mandala.source.planfile.ServiceKey;

/** What the plan file asks of the rules that build a service. */
public final class StatedBuild {
  private StatedBuild() {}

  /** The person's options win over the file. */
  public static PlanRequest ofMain(Application application, ServiceFacts main) {
    var options = application.request();
    return application.options().dockerfile() == null
        ? over(options, read(application.stated(), main.name()))
        : options;
  }

  /** What the person says about a service's build, in options or in the file. */
  public static PlanRequest of(Application application, String service) {
    return over(application.request(), read(application.stated(), service));
  }

  /**
   * @param inherited from the main service
   */
  public static PlanRequest ofOther(
      Application application, ServiceFacts service, PlanRequest inherited) {
    return over(read(application.stated(), service.name()), inherited);
  }

  /** The builder needs it too. An option that names the start takes its place. */
  public static Found<String> entry(Application application, ServiceFacts service) {
    var asked =
        service.isMain()
            ? ofMain(application, service)
            : read(application.stated(), service.name());
    return application
        .stated()
        .text(service.name(), ServiceKey.ENTRY)
        .filter(entry -> asked.entry().equals(Optional.of(entry)))
        .orElse(Found.byDefault(""));
  }

  private static PlanRequest read(PlanFile file, String service) {
    return new PlanRequest(
        file.text(service, ServiceKey.RUNTIME).map(Found::value).flatMap(Language::parse),
        file.text(service, ServiceKey.RUNTIME_VERSION),
        file.text(service, ServiceKey.ENTRY),
        file.text(service, ServiceKey.BUILD)
            .map(command -> command.value().isBlank() ? command.with("true") : command),
        Optional.empty(),
        file.text(service, ServiceKey.BUILDER));
  }

  /** A builder takes the place of what is said about a language, and the other way around. */
  private static PlanRequest over(PlanRequest first, PlanRequest second) {
    boolean otherLanguage =
        first.language().isPresent()
            && second.language().isPresent()
            && !first.language().equals(second.language());
    if (first.builder().isPresent()
        || otherLanguage
        || first.language().equals(Optional.of(Language.DOCKER))) {
      return first;
    }
    return new PlanRequest(
        first.language().or(second::language),
        first.version().or(second::version),
        first.command().isPresent() ? first.entry() : first.entry().or(second::entry),
        first.buildCommand().or(second::buildCommand),
        first.command(),
        second.builder().filter(_ -> first.allowsDockerfile()));
  }
}
