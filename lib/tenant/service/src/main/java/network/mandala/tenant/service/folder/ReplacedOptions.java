package network.mandala.tenant.service.folder;

import java.util.ArrayList;
import java.util.List;
import network.mandala.agent.spec.SetFields;
import network.mandala.crds.agent.Agent;
import network.mandala.http.Json;
import network.mandala.plan.AgentFields;
import network.mandala.plan.ApplicationPlan;
import network.mandala.plan.Setting;
import network.mandala.source.planfile.PlanFile;
import network.mandala.tenant.api.request.RunChoice;

/**
 * Tells what a push with a plan file has made of the options of earlier pushes. Pure.
 *
 * @param main as the push has left it
 */
record ReplacedOptions(PlanFile file, ApplicationPlan plan, Agent main) {

  List<String> notes(List<Setting> replaced, RunChoice run) {
    var planned =
        plan.services().stream()
            .filter(service -> service.name().equals(main.getMetadata().getName()))
            .findFirst()
            .map(AgentFields::of)
            .orElseThrow();
    var staying =
        EarlierOptions.of(file, plan.mainService())
            .stillApplied(replaced, run, planned, Json.PLAIN.valueToTree(main.getSpec()));
    var notes = new ArrayList<String>();
    replaced.stream()
        .filter(option -> !isSet(option.field()) && !staying.containsKey(option.field()))
        .forEach(
            option ->
                notes.add(
                    "%s replaces %s of an earlier push.".formatted(file.path(), option.option())));
    staying.forEach(
        (field, option) -> {
          if (!isSet(field)) {
            notes.add(
                "warning: %s of an earlier push stays in spite of %s, as it does with an older bridge. Give the new value with %1$s."
                    .formatted(option, file.path()));
          }
        });
    return notes;
  }

  /** What {@code agent set} gave looks like an earlier option, but wins over every file. */
  private boolean isSet(String field) {
    return SetFields.of(main).hasWithin(field.replaceFirst("^spec\\.", ""));
  }
}
