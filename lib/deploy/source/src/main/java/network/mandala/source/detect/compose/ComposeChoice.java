package network.mandala.source.detect.compose;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import network.mandala.plan.Found;
import network.mandala.plan.Notice;
import network.mandala.plan.PlanRefused;
import network.mandala.source.SourcePaths;
import network.mandala.source.detect.ChoiceMark;
import network.mandala.source.detect.ComposeSearch;
import network.mandala.source.detect.Description;
import network.mandala.source.detect.Facts;
import network.mandala.source.detect.KnownImages;
import network.mandala.source.detect.ReaderInput;
import network.mandala.source.detect.ServiceFacts;
import network.mandala.source.detect.compose.model.ComposePaths;

/** Chooses the Compose file that runs the folder's program, and says what the others leave out. */
public record ComposeChoice(ReaderInput input) {

  /**
   * Returns the ways to run the program, the best first. Without one, the only entry has no
   * service.
   */
  public Description read() {
    if (!input.hasThirdRules() || !input.constraints().allowsCompose()) {
      return Description.ofFile(byName());
    }
    var usual = ComposeSearch.usual(input);
    var forDevelopers =
        usual
            .flatMap(this::readable)
            .filter(project -> project.services().anyMatch(DevelopmentSettings::isForDevelopers));
    var forProduction =
        forDevelopers
            .filter(_ -> input.constraints().allowsChoice(ChoiceMark.PLANNED_FROM, input.name()))
            .flatMap(
                _ ->
                    firstThatServes(ComposeSearch.otherFiles(input))
                        .or(
                            () ->
                                ofGuides(
                                    InstallGuides.find(input).stream()
                                        .filter(ComposeChoice::isPublished)
                                        .toList())));
    if (forProduction.isPresent()) {
      var ways =
          forProduction.get().ways().stream().map(way -> way.mapServices(ComposeChoice::marked));
      return new Description(ways.toList(), forProduction.get().isDocument(), List.of());
    }
    var named = byName();
    if (serves(named) || (usual.isPresent() && !named.services().isEmpty())) {
      return Description.ofFile(named);
    }
    return ofGuides(InstallGuides.find(input))
        .or(() -> firstThatServes(ComposeSearch.variants(input)))
        .or(() -> firstThatServes(ComposeSearch.samples(input)))
        .orElse(Description.ofFile(named));
  }

  private static ServiceFacts marked(ServiceFacts service) {
    return ChoiceMark.PLANNED_FROM.set(service, service.published().from());
  }

  private record Example(Facts facts, boolean keepsData) {}

  /** Returns the ways that documents show and that can run here, the best first. */
  public Optional<Description> ofGuides(List<Found<ObjectNode>> shown) {
    var ways =
        shown.stream()
            .filter(
                file ->
                    input.constraints().served()
                        || file.value().has("volumes") == shown.getFirst().value().has("volumes"))
            .flatMap(
                file ->
                    attempt(file.from(), () -> ComposeReader.read(input, file))
                        .map(facts -> new Example(facts, file.value().has("volumes")))
                        .stream())
            .sorted(
                Comparator.comparing((Example example) -> !example.keepsData())
                    .thenComparing(
                        example -> example.facts().notices().stream().anyMatch(Notice::stops)))
            .map(Example::facts)
            .toList();
    return Optional.of(new Description(ways, true, List.of())).filter(_ -> !ways.isEmpty());
  }

  private static boolean isPublished(Found<ObjectNode> shown) {
    return shown.value().findValuesAsText("image").stream().anyMatch(KnownImages::isInRegistry);
  }

  private Optional<Description> firstThatServes(List<String> paths) {
    return paths.stream()
        .filter(
            path ->
                readable(path)
                    .filter(this::runsTheProgram)
                    .filter(
                        project ->
                            project.services().noneMatch(DevelopmentSettings::isForDevelopers))
                    .isPresent())
        .flatMap(path -> attempt(path, () -> ComposeReader.read(input, List.of(path))).stream())
        .findFirst()
        .map(Description::ofFile);
  }

  /** An application that has served follows only a file that has its main service. */
  private Optional<Facts> attempt(String path, Supplier<Facts> reader) {
    try {
      var constraints = input.constraints();
      var found = reader.get().toBuilder();
      found.note("%s is taken to say how this program runs. {FROM} chooses the file.", path);
      return Optional.of(found.build())
          .filter(ComposeChoice::serves)
          .filter(
              facts ->
                  !constraints.served()
                      || facts.services().stream()
                          .anyMatch(service -> service.name().equals(constraints.mainService())));
    } catch (PlanRefused _) {
      return Optional.empty();
    }
  }

  private static boolean serves(Facts facts) {
    return facts.services().stream().anyMatch(ServiceFacts::isPublished);
  }

  private Facts byName() {
    var found = new Facts.Builder();
    var usual = ComposeSearch.usual(input);
    usual.ifPresent(path -> found.addAll(ComposeReader.read(input, List.of(path))));
    if (!found.services.isEmpty()) {
      return found.build();
    }
    var others =
        ComposeSearch.otherFiles(input).stream().flatMap(path -> readable(path).stream()).toList();
    var running = others.stream().filter(this::runsTheProgram).findFirst();
    if (running.filter(ComposeProject::takesGuesses).isPresent()) {
      var path = running.get().path();
      var facts = ComposeReader.read(input, List.of(path));
      if (!facts.services().isEmpty()) {
        found.note("%s is taken to run this program. {FROM} chooses the file.", path);
      }
      return found.addAll(facts).build();
    }
    running
        .map(project -> PassedOverFile.notice(project, "this application was deployed without it"))
        .or(
            () ->
                others.stream()
                    .filter(project -> project.services().anyMatch(service -> service.has("build")))
                    .findFirst()
                    .map(
                        project -> PassedOverFile.notice(project, "it builds from another folder")))
        .ifPresent(found.notices::add);
    return found.build();
  }

  /** For the usual Compose file, while another file describes the application. */
  public Optional<Notice> passedOverFor(String chosen) {
    var reason = chosen + " describes the application";
    return ComposeSearch.usual(input)
        .filter(path -> !path.equals(chosen))
        .map(
            path ->
                readable(path)
                    .map(project -> PassedOverFile.notice(project, reason).message())
                    .map(text -> text.replaceFirst("^Warning: ", ""))
                    .orElse(
                        "Left out: %s, because %s. {FROM} chooses the file."
                            .formatted(path, reason)))
        .map(Notice::note);
  }

  /** A file that nobody asked for stops no push. */
  private Optional<ComposeProject> readable(String path) {
    try {
      return Optional.of(ComposeProject.load(input, List.of(path)));
    } catch (PlanRefused _) {
      return Optional.empty();
    }
  }

  private boolean runsTheProgram(ComposeProject project) {
    var programs = new ComposeRoles(project).named(ComposeRoles.Role.PROGRAM);
    boolean isAtTop = ComposePaths.folderOf(project.path()).equals(input.folder());
    boolean isDeployment =
        input.hasThirdRules() && (isAtTop || ComposeSearch.isForDeployment(input, project.path()));
    var own = new PublishedImage(project, programs);
    return !own.guessed().isEmpty()
        || (isDeployment && own.hasParts())
        || (isAtTop && !programs.isEmpty() && !input.hasProgram())
        || programs.stream()
            .map(name -> project.service(name).path("build"))
            .anyMatch(
                build ->
                    build.isObject()
                        && (isAtTop
                            || (isDeployment
                                && !ComposeSearch.isForDeployment(
                                    input,
                                    SourcePaths.resolve(
                                        build.path("context").asText(), "Dockerfile")))
                            || build.path("context").asText().equals(input.folder())));
  }
}
