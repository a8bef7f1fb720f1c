package network.mandala.tenant.service.portable;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.agent.application.ExportSchedule;
import network.mandala.agent.application.ImportRecord;
import network.mandala.agent.application.MoveStop;
import network.mandala.agent.spec.FieldSet;
import network.mandala.agent.spec.MarkReader;
import network.mandala.agent.spec.MarkWriter;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentSpec;
import network.mandala.crds.agent.Release;
import network.mandala.crds.agent.ReleaseState;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.http.Json;
import network.mandala.tenant.api.archive.ArchivedAgent;
import network.mandala.tenant.api.archive.ArchivedBlob;
import network.mandala.tenant.api.archive.ArchivedImage;
import network.mandala.tenant.api.archive.ArchivedSecrets;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.request.Engine;

/**
 * Takes out of an Agent what holds only in its project and at its provider.
 *
 * @param application all of its agents, the main one first
 */
public record PortableAgent(Agent agent, List<Agent> application) {
  /** The annotations that pass as they are. */
  static final Set<String> ANNOTATIONS =
      Stream.concat(
              MarkWriter.OF_PUSHES_AND_SETTINGS.stream(),
              Stream.of(
                  ResourceAnnotations.APPLICATION,
                  ResourceAnnotations.APPLICATION_VERSION,
                  ResourceAnnotations.VOLUME_NAMES))
          .collect(Collectors.toUnmodifiableSet());

  /**
   * The fields that an archive's spec never has. Most name a Secret, or an object of a registry. A
   * shared domain would let the archive's author get certificates.
   */
  static final List<String> LOCAL_FIELDS =
      Stream.concat(
              Stream.of(
                  "/source/artifact",
                  "/source/git",
                  "/source/commit",
                  "/secretEnv",
                  "/envFrom",
                  "/build/npmrc",
                  "/build/pipConf",
                  "/sharedDomains",
                  "/release",
                  "/suspend",
                  "/restartedAt"),
              Stream.of(Engine.values()).map(PortableAgent::bucketField))
          .toList();

  public String name() {
    return agent.getMetadata().getName();
  }

  /**
   * The names of all given secrets count as missing, until a pod has told their values.
   *
   * @param images finds those of the installation's registry
   */
  public ArchivedAgent describe(
      List<ControllerRevision> revisions,
      Function<String, ArchivedBlob> sources,
      Function<String, Optional<ArchivedImage>> images) {
    var spec = statedSpec();
    if (!isAsImported()) {
      pin(spec, serving(revisions));
    }
    boolean hasNoPods = Objects.equals(agent.getSpec().scaling().replicas(), 0);
    if (hasNoPods) {
      remove(spec, "/scaling/replicas");
    }
    LOCAL_FIELDS.forEach(field -> remove(spec, field));
    agent
        .getSpec()
        .env()
        .forEach(
            (name, value) -> spec.withObjectProperty("env").put(name, withoutAddresses(value)));
    var held = new TreeMap<String, ArchivedImage>();
    for (var field : ArchivedImage.FIELDS) {
      Optional.ofNullable(spec.at(field).textValue())
          .flatMap(images)
          .ifPresent(image -> held.put(field, image));
    }
    held.keySet().forEach(field -> remove(spec, field));
    var artifact = agent.getSpec().source().artifact();
    return new ArchivedAgent(
        name(),
        spec,
        manualFields().copy(),
        annotations(),
        MoveStop.isSuspendedByTenant(agent),
        artifact == null ? null : sources.apply(artifact),
        held,
        new ArchivedSecrets(null, null, null, List.copyOf(agent.getSpec().secretEnv().keySet())));
  }

  /** Such an agent has had no release here, and its import has pinned its spec already. */
  private boolean isAsImported() {
    return (agent.getStatus() == null || agent.getStatus().releases().isEmpty())
        && !ImportRecord.isLoading(agent)
        && ImportRecord.of(agent).filter(it -> it.isAbout(agent.getSpec().source())).isPresent();
  }

  private void pin(ObjectNode spec, Release release) {
    if (agent.getSpec().source().image() != null) {
      spec.withObjectProperty("source").put("image", release.image());
    }
    if (spec.at("/frontend/image").isTextual() && release.frontendImage() != null) {
      spec.withObjectProperty("frontend").put("image", release.frontendImage());
    }
    boolean hasUserNamespace = Objects.equals(release.userNamespace(), true);
    if (hasUserNamespace || mayHaveOwnUser(spec)) {
      // Another provider's default would change the users of its files.
      spec.put("userNamespace", hasUserNamespace);
    }
  }

  /** An image or a Dockerfile chooses its user, while the images that we build have ours. */
  public static boolean mayHaveOwnUser(JsonNode spec) {
    return spec.path("runtime").asText("docker").equals("docker");
  }

  /**
   * An import runs no release command, so the spec's source must be what has worked on the data.
   */
  private Release serving(List<ControllerRevision> revisions) {
    if (agent.getSpec().release() != null) {
      throw new TenantError(
          ErrorCode.CONFLICT,
          "agent %s is rolled back, and an export holds the newest push: first push the version that is to run"
              .formatted(name()));
    }
    return Stream.ofNullable(agent.getStatus())
        .flatMap(status -> status.releases().stream())
        .filter(release -> release.state() == ReleaseState.ACTIVE)
        .filter(
            release ->
                revisions.stream()
                    .anyMatch(
                        it ->
                            it.getMetadata().getName().equals(name() + "-" + release.id())
                                && hasSpecsSource(it)))
        .findFirst()
        .orElseThrow(
            () ->
                new TenantError(
                    ErrorCode.CONFLICT,
                    "the newest push of agent %1$s has not run yet, or has failed: see 'mandala agent status %1$s', and export when it runs"
                        .formatted(name())));
  }

  private boolean hasSpecsSource(ControllerRevision revision) {
    JsonNode content = Json.PLAIN.valueToTree(revision.getData());
    var source = agent.getSpec().source();
    var image = content.path("image").asText();
    boolean isSame =
        source.image() == null
            ? digest(
                    revision
                        .getMetadata()
                        .getAnnotations()
                        .getOrDefault(ObjectAnnotations.SOURCE, ""))
                .equals(digest(String.valueOf(source.artifact())))
            : image.equals(source.image())
                || (source.image().contains("@")
                    ? digest(image).equals(digest(source.image()))
                    : image.startsWith(source.image() + "@")
                        || image.startsWith(source.image().replaceFirst(":[^/]*$", "") + "@"));
    return isSame
        && Objects.equals(
            content.path("releaseCommand").textValue(), agent.getSpec().releaseCommand());
  }

  private static String digest(String reference) {
    return reference.substring(reference.indexOf('@') + 1);
  }

  /** Without the API server's defaults, which a later push would take for a person's choice. */
  private ObjectNode statedSpec() {
    ObjectNode whole = Json.PLAIN.valueToTree(agent.getSpec());
    var stated = MarkReader.read(agent).owners().of(_ -> true).at("spec").extract(whole);
    return Json.PLAIN.convertValue(stated, AgentSpec.class).equals(agent.getSpec())
        ? stated
        : whole;
  }

  /** What the operator has written is a repository's plan, which the next push replaces. */
  private FieldSet manualFields() {
    var owners = MarkReader.read(agent).owners();
    return owners
        .of(entry -> !owners.isOfPush(entry) && !"mandala-operator".equals(entry.getManager()))
        .at("spec")
        .without(List.of("source", "secretEnv", "sharedDomains", "suspend"));
  }

  private Map<String, String> annotations() {
    var kept =
        new TreeMap<>(Objects.requireNonNullElse(agent.getMetadata().getAnnotations(), Map.of()));
    var withoutCompilers = kept.get(ResourceAnnotations.WITHOUT_COMPILERS);
    kept.keySet().retainAll(ANNOTATIONS);
    if (withoutCompilers != null && withoutCompilers.equals(agent.getSpec().source().artifact())) {
      kept.put(ResourceAnnotations.WITHOUT_COMPILERS, "true");
    }
    Stream.ofNullable(agent.getStatus())
        .flatMap(status -> status.databases().stream())
        .filter(database -> database.version() != null)
        .forEach(it -> kept.put(ObjectAnnotations.DATABASE_VERSION, it.version().toString()));
    return kept;
  }

  /** The addresses of the application's agents become references, which hold at any provider. */
  private String withoutAddresses(String value) {
    var result = value;
    for (var other : application) {
      if (other.getStatus() == null) {
        continue;
      }
      var reference = "${{" + other.getMetadata().getName() + ".MANDALA_%s}}";
      for (var url :
          Stream.of(other.getStatus().url(), other.getStatus().alternateUrl())
              .filter(Objects::nonNull)
              .map(URI::create)
              .toList()) {
        result =
            replaceHost(
                result,
                url.getScheme() + "://" + url.getAuthority(),
                reference.formatted("ORIGIN"));
        result = replaceHost(result, url.getAuthority(), reference.formatted("HOST"));
      }
    }
    // A short name holds in any project.
    return result.replaceAll(
        "\\."
            + Pattern.quote(agent.getMetadata().getNamespace())
            + "\\.svc(\\.cluster\\.local)?(?![\\w.-])",
        "");
  }

  private static String replaceHost(String text, String host, String replacement) {
    return wholeHost(host).matcher(text).replaceAll(Matcher.quoteReplacement(replacement));
  }

  private static Pattern wholeHost(String host) {
    return Pattern.compile("(?<![\\w.-])" + Pattern.quote(host) + "(?![\\w.-])");
  }

  /** No reference leads to a frontend. */
  private boolean namesFrontend(String value) {
    return application.stream()
        .flatMap(other -> Stream.ofNullable(other.getStatus()))
        .flatMap(status -> Stream.of(status.frontendUrl(), status.alternateFrontendUrl()))
        .filter(Objects::nonNull)
        .anyMatch(url -> wholeHost(URI.create(url).getAuthority()).matcher(value).find());
  }

  /** What an import will lack, each as a sentence. */
  public List<String> notes() {
    var notes = new ArrayList<String>();
    var spec = agent.getSpec();
    if (spec.source().git() != null) {
      notes.add(
          "The archive has the present commit of %s. To follow the repository after an import, push from it again."
              .formatted(name()));
    }
    for (var domain : spec.sharedDomains().keySet()) {
      notes.add(
          "The archive does not share the domain %s. After an import, share it again with 'mandala domains share', unless it is shared there."
              .formatted(domain));
    }
    if (ExportSchedule.of(agent).isPresent()) {
      notes.add(
          "The scheduled exports of %s are not copied. Once the copy has taken over, start them there with 'mandala agent schedule-export'. A standby's exports would pass for the newest."
              .formatted(name()));
    }
    spec.env()
        .forEach(
            (variable, value) -> {
              if (namesFrontend(withoutAddresses(value))) {
                notes.add(
                    "The variable %s of %s has the address of a frontend. After an import, set it to the new one."
                        .formatted(variable, name()));
              }
            });
    JsonNode fields = Json.PLAIN.valueToTree(spec);
    Stream.of(Engine.values())
        .filter(engine -> fields.at(bucketField(engine)).isTextual())
        .forEach(
            engine ->
                notes.add(
                    "The archive lacks the bucket of %s. After an import, set databases.%s.backup.s3Secret again."
                        .formatted(name(), engine.word())));
    var own = application.stream().map(it -> it.getMetadata().getName()).toList();
    Renaming.agentsNamedBy(fields).stream()
        .filter(other -> !own.contains(other))
        .forEach(
            other ->
                notes.add(
                    "Agent %s uses agent %s, which is not in the archive."
                        .formatted(name(), other)));
    return notes;
  }

  private static String bucketField(Engine engine) {
    return "/databases/" + engine.word() + "/backup/s3Secret";
  }

  private static void remove(ObjectNode spec, String field) {
    var pointer = JsonPointer.compile(field);
    if (spec.at(pointer.head()) instanceof ObjectNode parent) {
      parent.remove(pointer.last().getMatchingProperty());
    }
  }
}
