package network.mandala.tenant.service;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import network.mandala.crds.agent.Agent;
import network.mandala.manifest.Service;
import network.mandala.plan.ApplicationChoice;
import network.mandala.registry.artifact.Limits;
import network.mandala.registry.artifact.SourceArchive;
import network.mandala.registry.artifact.SourceRefused;
import network.mandala.source.planfile.PlanFile;
import network.mandala.tenant.api.Deploys;
import network.mandala.tenant.api.ProjectApi;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.request.Blob;
import network.mandala.tenant.api.request.DeployOptions;
import network.mandala.tenant.api.request.DeploySource;
import network.mandala.tenant.api.view.AgentChange;
import network.mandala.tenant.api.view.DeployPlan;
import network.mandala.tenant.service.folder.DeployRequest;
import network.mandala.tenant.service.folder.NamedImage;
import network.mandala.tenant.service.folder.PushRequest;
import network.mandala.tenant.service.folder.PushSource;
import network.mandala.tenant.service.folder.PushSteps;
import network.mandala.tenant.service.folder.SourceFolder;
import network.mandala.tenant.service.folder.SourcePush;
import network.mandala.tenant.service.push.PlannedSpec;

/**
 * Runs the command line's push where the source is not: for a template, an upload, a repository or
 * an image.
 *
 * <p>So the plan that a browser shows is the one that is applied. It reads no image or repository,
 * because a tenant could then make the bridge call any host.
 */
record DeployService(Scope scope) implements Deploys {
  private static final String NAME = "[a-z]([a-z0-9-]{0,38}[a-z0-9])?";
  private static final List<String> COMPOSE_ALONE = List.of("compose.yaml");

  @Override
  public DeployPlan plan(
      String agent,
      DeploySource source,
      Map<String, String> variables,
      Map<String, String> secrets,
      DeployOptions options) {
    var request = request(agent, source, variables, secrets, options);
    return inScratch(
        (folder, limits) -> {
          var steps = new PreviewSteps(scope, limits);
          push(request, folder, limits, steps);
          var template = source.template();
          return steps.plan(
              template == null
                  ? null
                  : scope.installation().templates().entry(template).view().next());
        });
  }

  @Override
  public List<AgentChange> apply(
      String agent,
      DeploySource source,
      Map<String, String> variables,
      Map<String, String> secrets,
      DeployOptions options) {
    scope.installation().requireFunds(scope.project());
    var request = request(agent, source, variables, secrets, options);
    return inScratch(
        (folder, limits) -> {
          var steps =
              new ApplySteps(scope, folder.resolve("source.tgz"), limits, new ArrayList<>());
          push(request, folder, limits, steps);
          return List.copyOf(steps.changes());
        });
  }

  private DeployRequest request(
      String agent,
      DeploySource source,
      Map<String, String> variables,
      Map<String, String> secrets,
      DeployOptions options) {
    TenantError.require(
        agent.matches(NAME),
        "an agent's name has at most 40 lowercase letters, digits and dashes, begins with a letter, and does not end with a dash");
    TenantError.require(
        Collections.disjoint(variables.keySet(), secrets.keySet()),
        "a name is given as a variable and as a secret: leave one of them out");
    VariableService.check(variables);
    VariableService.check(secrets);
    var before = Optional.ofNullable(read(agent));
    return new DeployRequest(
        agent,
        source,
        variables,
        secrets,
        Objects.requireNonNullElse(options, DeployOptions.NONE),
        before.map(Agent::getSpec).orElse(null));
  }

  /** The bridge gets its rights in a new project's namespace a moment after it is created. */
  private Agent read(String agent) {
    var resource = scope.resource(Agent.class, agent);
    return scope.isBridged()
        ? Scope.unlessForbidden(() -> Optional.ofNullable(resource.get()))
            .orElseThrow(scope::notReady)
            .orElse(null)
        : resource.get();
  }

  private void push(DeployRequest request, Path scratch, Limits limits, PushSteps steps)
      throws IOException {
    var service =
        new TenantService(
            scope.client(), scope.manager(), scope.caller(), scope.installation(), scope.clock());
    var push = new SourcePush(new ProjectApi(service, scope.project()), steps);
    var flags = request.flags();
    var git = request.source().git();
    if (git != null) {
      steps.found(
          "",
          "repository %s, at %s"
              .formatted(
                  git.url(), Objects.requireNonNullElse(git.revision(), "its default branch")));
      steps.note(
          "",
          "The repository is read after you deploy. Its files may need variables, and add databases or services to this price.");
      push.follow(request.agent(), git, flags);
      return;
    }
    try (var source = open(request, scratch, limits, steps)) {
      if (request.namesProgram()
          && request.source().image() == null
          && source
              .folder()
              .manifest()
              .filter(manifest -> manifest.services().stream().noneMatch(Service::isBuilt))
              .isPresent()) {
        steps.note(
            "",
            "Its manifest names an image, so the port and the start command are the manifest's.");
      }
      // A manifest of several services names its agents itself.
      boolean isNamed =
          source.folder().manifest().filter(manifest -> manifest.version() > 1).isPresent();
      push.push(
          PushRequest.of(
              source.folder(),
              scope.project(),
              isNamed ? null : request.agent(),
              flags,
              null,
              false));
    }
  }

  private PushSource open(DeployRequest request, Path scratch, Limits limits, PushSteps steps)
      throws IOException {
    var image = request.source().image();
    if (image != null) {
      if (request.before() != null) {
        NamedImage.requireUnplanned(read(request.agent()));
      }
      steps.found("", "image " + image);
      if (request.options().port() == null && request.before() == null) {
        steps.note(
            "", "The image is not read beforehand: name its port, unless it listens on $PORT.");
      }
      var manifest = request.imageManifest();
      if (!manifest.has("storage")) {
        steps.note("", "Files are lost at each restart, unless you name a folder to keep.");
      }
      return PushSource.of(manifest);
    }
    var folder = scratch.resolve("files").resolve(request.agent());
    var template = request.source().template();
    if (template != null) {
      scope.installation().templates().entry(template).writeTo(folder);
    } else {
      unpack(request.source().upload(), scratch.resolve("upload.tgz"), folder, limits);
    }
    requireComposeIsRead(request, folder);
    return PushSource.of(
        SourceFolder.of(folder).without(dotenvFiles(folder)), request.flags().program());
  }

  /**
   * An agent that has served without a plan ignores Compose files, and no option here says else.
   */
  private void requireComposeIsRead(DeployRequest request, Path folder) throws IOException {
    try (var files = Files.list(folder)) {
      var names = files.map(file -> file.getFileName().toString());
      if (names.filter(name -> !name.equals(PlanFile.NAME)).toList().equals(COMPOSE_ALONE)) {
        var from = PlannedSpec.inspect(read(request.agent())).choice().from();
        TenantError.require(
            !ApplicationChoice.NO_FILE.equals(from),
            "%s runs a program that did not come from a Compose file: deploy this as a new agent with another name, or replace it with 'mandala agent push --from compose.yaml'"
                .formatted(request.agent()));
      }
    }
  }

  private void unpack(Blob upload, Path archive, Path folder, Limits limits) throws IOException {
    // A blob can also reach the registry without passing the bridge's limit for uploads.
    TenantError.require(
        upload.sizeBytes() <= limits.expandedBytes(),
        "the upload has %d bytes, and a source has at most %d: leave data and build outputs out with a .mandalaignore file"
            .formatted(upload.sizeBytes(), limits.expandedBytes()));
    new ArtifactRegistry(scope).download(upload, archive);
    try (var in = Files.newInputStream(archive)) {
      SourceArchive.extract(in, folder, limits);
    } catch (SourceRefused refused) {
      throw new TenantError(ErrorCode.INVALID, refused.getMessage(), refused);
    }
    Files.delete(archive);
  }

  /** They stay out of the image whatever .mandalaignore says. */
  private static List<Path> dotenvFiles(Path folder) throws IOException {
    try (var files = Files.walk(folder)) {
      return files.filter(file -> file.endsWith(".env")).toList();
    }
  }

  private <T> T inScratch(Scratch.Work<T> work) {
    try {
      return scope
          .installation()
          .scratch()
          .use(
              (folder, limits) -> {
                try {
                  return work.run(folder, limits);
                } catch (TenantError e) {
                  // The caller knows nothing of this machine's folders.
                  var message =
                      e.getMessage()
                          .replaceAll(
                              Pattern.quote(folder + "/files/") + "[a-z0-9-]+", "the source");
                  throw new TenantError(e.code(), message, e);
                }
              });
    } catch (IOException | UncheckedIOException e) {
      throw new TenantError(
          ErrorCode.UNAVAILABLE, "the source cannot be unpacked now: try again", e);
    }
  }
}
