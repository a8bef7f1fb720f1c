package network.mandala.source.override.derived;

import com.fasterxml.jackson.databind.JsonNode;
import network.mandala.plan.Found;
import network.mandala.plan.Language;
import network.mandala.plan.ServicePlan.Volume;
import network.mandala.source.detect.Constraints;
import network.mandala.source.detect.Facts;
import network.mandala.source.detect.ServiceFacts;
import network.mandala.source.detect.compose.ComposeProject;
import network.mandala.source.detect.compose.InstallGuides;
import network.mandala.source.detect.variable.SecretForm;
import network.mandala.source.detect.variable.SecretPurpose;
import network.mandala.source.override.stated.Application;

/** Adds what the documents give the program's container, and the file that runs it leaves out. */
public final class GuideAdditions {
  private GuideAdditions() {}

  public static Facts add(Application application, Facts facts, Constraints constraints) {
    var main = facts.main();
    if (!application.hasThirdRules()
        || application.namesFile()
        || facts.services().size() > 1
        || !main.isBuiltWith(Language.DOCKER)) {
      return facts;
    }
    return InstallGuides.find(application).stream()
        .filter(file -> file.value().path("services").size() == 1 && file.value().has("volumes"))
        .findFirst()
        .map(
            file ->
                facts.withMain(
                    edit -> {
                      var shown = file.map(all -> all.path("services").iterator().next());
                      if (facts.databases().isEmpty() && !Volumes.areDeclared(main)) {
                        addVolumes(shown, edit);
                      }
                      addSecrets(constraints, shown, edit);
                    }))
        .orElse(facts);
  }

  private static void addVolumes(Found<JsonNode> shown, ServiceFacts.Builder main) {
    ComposeProject.words(shown.value(), "volumes").stream()
        .filter(mount -> mount.matches("[\\w-]+:/[^:]+"))
        .forEach(
            mount ->
                main.keep(
                    Found.guessed(
                        new Volume("", mount.substring(mount.indexOf(':') + 1)), shown.from())));
  }

  /** The values are replaced later, as all secrets of the repository are. */
  private static void addSecrets(
      Constraints constraints, Found<JsonNode> shown, ServiceFacts.Builder main) {
    shown
        .value()
        .path("environment")
        .forEachEntry(
            (name, value) -> {
              if (allowsKey(constraints, name)
                  && SecretPurpose.guardsProgram(name, value.asText(""))
                  && main.variable(name).isEmpty()) {
                main.environment.put(name, Found.guessed(value.asText(), shown.from()));
              }
            });
  }

  /** A program that has served gets no new key. */
  private static boolean allowsKey(Constraints constraints, String name) {
    return !constraints.served()
        || constraints.generated().stream().map(SecretForm::base).anyMatch(name::equals);
  }
}
