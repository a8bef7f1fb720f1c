package network.mandala.source;

import java.util.ArrayList;
import java.util.Optional;
import java.util.stream.Collectors;
import network.mandala.plan.BuildPlan;
import network.mandala.plan.Found;

/** A plan in a line, for a person who knows the folder. */
public final class PlanText {
  private PlanText() {}

  public static String of(BuildPlan plan) {
    return of(plan, plan.version());
  }

  /** For a build that takes whichever version the provider has. */
  public static String withoutVersion(BuildPlan plan) {
    return of(plan, Optional.empty());
  }

  private static String of(BuildPlan plan, Optional<Found<String>> shownVersion) {
    var parts = new ArrayList<String>();
    String language =
        shownVersion
            .map(
                version ->
                    "%s %s (%s)"
                        .formatted(plan.language().title(), version.value(), version.from()))
            .orElse(plan.language().title());
    parts.add(
        plan.packageManager().map(manager -> language + ", " + manager.value()).orElse(language));
    if (!plan.processes().isEmpty()) {
      parts.add(
          plan.processes().stream()
              .map(
                  process ->
                      "%s: %s (%s)".formatted(process.name(), process.command(), process.from()))
              .collect(Collectors.joining("; ")));
    }
    plan.site()
        .ifPresent(
            site ->
                parts.add(
                    "site: %s (%s)"
                        .formatted(
                            site.directory().isEmpty() ? "." : site.directory(), site.from())));
    return String.join("; ", parts);
  }
}
