package network.mandala.source.detect.description;

import java.util.List;
import network.mandala.plan.Found;
import network.mandala.plan.PlanRefused;
import network.mandala.source.detect.ComposeSearch;
import network.mandala.source.detect.Constraints;
import network.mandala.source.detect.Description;
import network.mandala.source.detect.Facts;
import network.mandala.source.detect.ReaderInput;
import network.mandala.source.detect.ServiceFacts;
import network.mandala.source.detect.compose.ComposeChoice;
import network.mandala.source.detect.compose.ComposeReader;
import network.mandala.source.detect.compose.InstallGuides;

/** Chooses the file that describes an application, and has its reader read it. */
public final class DescriptionReader {
  private DescriptionReader() {}

  public static Description read(ReaderInput input) {
    if (!input.readsFiles()) {
      return Description.ofFile(programOnly(input).build());
    }
    var files =
        input.stated().files().isEmpty()
            ? input
                .find("render.yaml", "fly.toml", "railway.json", "railway.toml", "heroku.yml")
                .stream()
                .toList()
            : input.stated().files();
    var choice = new ComposeChoice(input);
    var found = new Facts.Builder();
    if (files.isEmpty()) {
      var compose = choice.read();
      var best = compose.ways().getFirst();
      if (!best.services().isEmpty()) {
        return compose;
      }
      warnOfLostService(input.constraints(), found.addAll(best));
    } else {
      var file = files.getFirst();
      if (InstallGuides.isDocument(file)) {
        return new Description(
            ofDocument(input, file).ways(), true, choice.passedOverFor(file).stream().toList());
      }
      if (file.matches("(.*/)?render[^/]*")) {
        found.addAll(RenderReader.read(input, file));
      } else if (file.matches(".*\\.ya?ml(\\.\\w+)?") && !file.endsWith("heroku.yml")) {
        found.addAll(ComposeReader.read(input, files));
      }
      choice.passedOverFor(file).ifPresent(found.notices::add);
    }
    if (found.services.isEmpty()) {
      var hosts = HostSettings.read(input);
      found.required.addAll(hosts.required());
      found.optional.addAll(hosts.optional());
      found.notices.addAll(hosts.notices());
      hosts.databases().forEach(database -> found.addDatabase(database.implies(database.engine())));
      found.services.add(program(input).build().join(hosts.services().getFirst()));
    }
    return Description.ofFile(found.build());
  }

  private static Facts.Builder programOnly(ReaderInput input) {
    var found = new Facts.Builder();
    found.services.add(program(input).build());
    ComposeSearch.usual(input)
        .or(() -> input.find("render.yaml", "fly.toml", "app.json"))
        .ifPresent(
            file ->
                found.note(
                    "Left out: the services, databases, volumes and variables of %s. To add them, name it with {FROM}.",
                    file));
    return found;
  }

  private static Description ofDocument(ReaderInput input, String file) {
    if (!input.hasThirdRules()) {
      throw PlanRefused.invalid(
          "This application has served since before documents such as %s were read. Name a Compose file with {FROM}, or deploy it under a new name.",
          file);
    }
    return new ComposeChoice(input)
        .ofGuides(InstallGuides.find(input, List.of(file)))
        .orElseThrow(
            () ->
                PlanRefused.invalid(
                    "%s has no docker run command or Compose block that publishes this program: name another file with {FROM}.",
                    file));
  }

  private static void warnOfLostService(Constraints constraints, Facts.Builder found) {
    var earlier = constraints.mainService();
    if (earlier != null && constraints.served()) {
      found.warn(
          "No Compose file or document has the service %s any more, so its port, command and variables are gone."
              .formatted(earlier),
          "Restore it, or state them in mandala-app.yaml and name the file that builds it with {FROM}.");
    }
  }

  /** The folder's own program. */
  private static ServiceFacts.Builder program(ReaderInput input) {
    var program = new ServiceFacts.Builder("");
    if (!input.folder().isEmpty()) {
      program.directory = Found.stated(input.folder(), "{DIRECTORY}");
    }
    return program;
  }
}
