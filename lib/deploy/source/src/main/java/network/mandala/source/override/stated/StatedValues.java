package network.mandala.source.override.stated;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mandala.plan.Found;
import network.mandala.plan.Origin;
import network.mandala.source.detect.Facts;
import network.mandala.source.detect.ServiceFacts;
import network.mandala.source.planfile.PlanFile;
import network.mandala.source.planfile.ServiceKey;

/** Has the plan file's ports, variables and needs win over all that was derived. */
public final class StatedValues {
  private static final Pattern TO_SERVICE =
      Pattern.compile("\\$\\{\\{ *+([\\w.-]{1,100})\\.(\\w++) *+}}");
  private static final Pattern OF_AGENT = Pattern.compile("\\$\\{\\{ *+(\\w++) *+}}");

  private StatedValues() {}

  public static Facts apply(Application application, Facts facts) {
    return facts.mapServices(
        service ->
            service.with(
                edit -> {
                  ports(application, edit);
                  if (service.isProcess()) {
                    variables(
                        application.stated(),
                        facts.main().name(),
                        edit,
                        value -> withAgents(ofMain(value, application, facts.main()), facts));
                  }
                  variables(
                      application.stated(), edit.name, edit, value -> withAgents(value, facts));
                  application
                      .stated()
                      .words(edit.name, ServiceKey.NEEDS)
                      .ifPresent(names -> needs(edit, names, facts));
                }));
  }

  private static void ports(Application application, ServiceFacts.Builder service) {
    var file = application.stated();
    var stated =
        file.find(service.name, ServiceKey.PORTS)
            .map(found -> found.map(list -> list.valueStream().map(JsonNode::asInt).toList()))
            .or(
                () ->
                    Optional.of(service.schedule)
                        .filter(cron -> cron.origin() == Origin.STATED)
                        .map(cron -> cron.with(List.of())));
    var option = application.request().ports().filter(_ -> service.role == ServiceFacts.Role.MAIN);
    option
        .or(() -> stated)
        .ifPresent(
            ports -> {
              service.ports.clear();
              ports.value().forEach(port -> service.listen(ports.with(port)));
              service.worker = ports.map(List::isEmpty);
              if (ports.value().isEmpty()) {
                service.healthCheck = Found.byDefault("");
              }
            });
  }

  private static void variables(
      PlanFile file, String key, ServiceFacts.Builder service, UnaryOperator<String> resolve) {
    for (var name : file.words(key, ServiceKey.UNSET).map(Found::value).orElse(List.of())) {
      service.environment.remove(name);
      service.generated.remove(name);
    }
    file.entries(key, ServiceKey.VARIABLES)
        .forEach(
            (name, value) -> {
              service.environment.put(name, value.map(text -> resolve.apply(text.asText())));
              service.generated.remove(name);
            });
    file.words(key, ServiceKey.BUILD_VARIABLES)
        .ifPresent(
            names ->
                names.value().forEach(name -> service.buildVariables.put(name, names.with(name))));
  }

  /** A process has neither the databases nor the address of its program. */
  private static String ofMain(String value, Application application, ServiceFacts main) {
    return OF_AGENT
        .matcher(value)
        .replaceAll(
            found -> {
              var name = found.group(1);
              boolean isOfMain =
                  !application.given().gives(name)
                      && (name.startsWith("MANDALA_")
                          || main.databases().keySet().stream()
                              .anyMatch(
                                  engine ->
                                      name.startsWith(
                                          engine.word().toUpperCase(Locale.ROOT) + "_")));
              return Matcher.quoteReplacement(
                  isOfMain
                      ? "${{%s.%s}}".formatted(PlanFile.keyOf(main.name()), name)
                      : found.group());
            });
  }

  /** The file names services as the source does, since the application may get any name. */
  private static String withAgents(String value, Facts facts) {
    return TO_SERVICE
        .matcher(value)
        .replaceAll(
            found ->
                Matcher.quoteReplacement(
                    find(facts, found.group(1))
                        .map(other -> other.reference(found.group(2)))
                        .orElse(found.group())));
  }

  private static void needs(ServiceFacts.Builder service, Found<List<String>> names, Facts facts) {
    service.needs.clear();

    for (var name : names.value()) {
      var key = PlanFile.requireService(names.with(name), StatedServices.keys(facts));
      service.need(names.with(find(facts, key).orElseThrow().name()));
    }
  }

  private static Optional<ServiceFacts> find(Facts facts, String key) {
    return facts.services().stream()
        .filter(service -> PlanFile.keyOf(service.name()).equals(key))
        .findFirst();
  }
}
