package network.mandala.plan;

import java.util.List;

/**
 * The agents of an application.
 *
 * @param services each after those that it needs
 * @param missing variables that it cannot run without
 * @param notes with {@link Setting#fill placeholders} for options
 * @param mainService as its file calls it; null without such a file
 */
public record ApplicationPlan(
    List<ServicePlan> services, List<String> missing, List<String> notes, String mainService) {
  public static PlanRefused lacking(List<String> missing) {
    return new PlanRefused(
        PlanRefused.Cause.INVALID,
        "The application needs variables that it was not given: %s. Set each with {SECRET}; an empty value counts."
            .formatted(String.join(", ", missing)));
  }

  /** Whether more is billed than one agent's pods. */
  public boolean hasAdditions() {
    return services.size() > 1
        || services.stream()
            .anyMatch(service -> service.spec().has("databases") || service.spec().has("storage"));
  }
}
