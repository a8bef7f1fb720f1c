package network.mandala.source.override.stated;

import static network.mandala.source.planfile.ServiceKey.UNSET;
import static network.mandala.source.planfile.ServiceKey.VARIABLES;

import java.util.List;
import network.mandala.source.detect.Facts;
import network.mandala.source.detect.ServiceFacts;
import network.mandala.source.planfile.PlanFile;

/**
 * The variables of one service that the plan file sets or unsets. No later step changes them.
 *
 * @param services whose statements count, since those of a program hold for its processes too
 */
public record StatedVariables(PlanFile file, List<String> services) {
  public static StatedVariables of(Application application, Facts facts, ServiceFacts service) {
    return new StatedVariables(
        application.stated(),
        service.isProcess()
            ? List.of(facts.main().name(), service.name())
            : List.of(service.name()));
  }

  public boolean decides(String name) {
    return unsets(name)
        || services.stream().anyMatch(key -> file.entries(key, VARIABLES).containsKey(name));
  }

  public boolean unsets(String name) {
    return services.stream()
        .anyMatch(
            key -> file.words(key, UNSET).filter(all -> all.value().contains(name)).isPresent());
  }
}
