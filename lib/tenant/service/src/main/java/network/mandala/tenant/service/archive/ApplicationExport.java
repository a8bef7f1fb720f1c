package network.mandala.tenant.service.archive;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import network.mandala.agent.application.Applications;
import network.mandala.http.Json;
import network.mandala.identity.Sha256;
import network.mandala.kubernetes.tenant.VolumeTools;
import network.mandala.tenant.api.ProjectApi;
import network.mandala.tenant.api.archive.ArchivedAgent;
import network.mandala.tenant.api.archive.ArchivedApplication;
import network.mandala.tenant.api.archive.ArchivedBlob;
import network.mandala.tenant.api.archive.ArchivedSecrets;
import network.mandala.tenant.api.view.Variable;

/** Writes an application to an archive. It changes nothing, and the application runs on. */
public record ApplicationExport(ProjectApi project, DataPods pods, Consumer<String> progress) {
  public static final int MIN_PASSPHRASE_CHARACTERS = 12;

  /** They stay in memory until the end, which may be the bridge's. */
  private static final int MAX_SECRET_BYTES = 4 << 20;

  /** Returns the description without its secrets. After a failure, the archive has no end. */
  public ArchivedApplication write(String agent, ArchiveWriter archive) throws IOException {
    var specs = loadSpecs(agent);
    var described = project.archives().export(agent);
    var notes = new ArrayList<>(described.notes());
    var agents = new ArrayList<ArchivedAgent>();
    var stored = new HashSet<ArchivedBlob>();
    long secretBytes = 0;
    for (var one : described.agents()) {
      for (var blob : Layout.blobsOf(one)) {
        if (stored.add(blob)) {
          progress.accept(
              "copying %s of %s"
                  .formatted(
                      blob.equals(one.source()) ? "the source" : "a part of an image", one.name()));
          archive.add(Layout.blob(blob), out -> copy(one.name(), blob, out));
        }
      }
      agents.add(withData(one, archive, notes));
      secretBytes += Json.bytes(agents.getLast().secrets()).length;
      if (secretBytes > MAX_SECRET_BYTES) {
        throw new IOException(
            "the secrets of %s and its services have more than %d MiB: keep large ones on a volume"
                .formatted(agent, MAX_SECRET_BYTES >> 20));
      }
    }
    if (!loadSpecs(agent).equals(specs)) {
      // A release command may have changed the data, which then does not fit the archive's source.
      throw new IOException(
          "%s or one of its services was deployed or changed meanwhile: export again"
              .formatted(agent));
    }
    var whole =
        new ArchivedApplication(
            described.version(), described.id(), described.createdAt(), agents, notes);
    archive.finish(whole);
    return whole.with(
        agents.stream()
            .map(one -> one.with(new ArchivedSecrets(null, null, null, one.secrets().missing())))
            .toList());
  }

  /** Those of the application by name, without the fields that only count its pods. */
  Map<String, JsonNode> loadSpecs(String main) {
    var all = project.agents().list();
    var services = Applications.allServicesOf(main, all);
    var specs = new TreeMap<String, JsonNode>();
    for (var agent : all) {
      var name = agent.getMetadata().getName();
      if ((name.equals(main) || services.contains(agent)) && !agent.isMarkedForDeletion()) {
        ObjectNode spec = Json.PLAIN.valueToTree(agent.getSpec());
        specs.put(name, spec.remove(List.of("scaling", "suspend")));
      }
    }
    return specs;
  }

  void copy(String agent, ArchivedBlob blob, OutputStream out) throws IOException {
    var hash = Sha256.running();
    for (long offset = 0; offset < blob.sizeBytes(); ) {
      var part = project.archives().read(agent, blob.sha256(), offset);
      if (part.length == 0) {
        throw new IOException("the registry has only a part of " + blob.sha256());
      }
      out.write(part);
      hash.update(part);
      offset += part.length;
    }
    if (!HexFormat.of().formatHex(hash.digest()).equals(blob.sha256())) {
      throw new IOException(
          "the registry has a damaged copy of %s: push %s again".formatted(blob.sha256(), agent));
    }
  }

  /** The pod of the volume stays throughout, because a suspended agent's databases run with it. */
  private ArchivedAgent withData(ArchivedAgent agent, ArchiveWriter archive, List<String> notes)
      throws IOException {
    var name = agent.name();
    try (var pod = pods.volume(name)) {
      var data = new PodData(pod);
      var secrets = readSecrets(agent, data, notes);
      for (var engine : agent.engines()) {
        try (var tools = pods.database(name, engine)) {
          progress.accept("dumping %s of %s".formatted(engine.word(), name));
          archive.add(Layout.dump(name, engine), new PodData(tools)::readDump);
        }
      }
      if (agent.hasVolume()) {
        progress.accept("copying the volume of " + name);
        archive.add(
            Layout.volume(name), out -> judge(name, data.readVolume(out)).ifPresent(notes::add));
      }
      return agent.with(secrets);
    }
  }

  ArchivedSecrets readSecrets(ArchivedAgent agent, PodData data, List<String> notes)
      throws IOException {
    var name = agent.name();
    var provided =
        project.variables().provided(name).stream().map(Variable::name).collect(Collectors.toSet());
    var secrets = secrets(agent, data.readVariables(), provided);
    agent
        .spec()
        .path("generatedSecrets")
        .valueStream()
        .map(JsonNode::asText)
        .filter(
            secret ->
                !secrets.generated().containsKey(secret)
                    && !agent.secrets().missing().contains(secret)
                    && !agent.spec().path("env").has(secret))
        .forEach(
            secret ->
                notes.add(
                    "The generated secret %s of %s is hidden, so an import gives it a new value."
                        .formatted(secret, name)));
    return secrets;
  }

  /** A copy that lacks files must not pass for the application. */
  static Optional<String> judge(String agent, List<String> flaws) throws IOException {
    Function<String, Optional<String>> files =
        kind ->
            flaws.stream()
                .filter(line -> line.startsWith(kind + " "))
                .findFirst()
                .map(line -> line.substring(kind.length() + 1).replaceFirst(" ", " in all: "));
    var unreadable = files.apply("unreadable");
    if (unreadable.isPresent()) {
      throw new IOException(
          "files on the volume of %s cannot be read (%s). Set runAsUser to their owner, or let their group read them"
              .formatted(agent, unreadable.get()));
    }
    var torn = files.apply("torn");
    if (torn.isPresent()) {
      throw new IOException(
          "SQLite databases of %1$s kept changing (%2$s). Run 'mandala agent suspend %1$s', and export again"
              .formatted(agent, torn.get()));
    }
    return files
        .apply("changed")
        .map(names -> "Files of %s changed while they were copied (%s).".formatted(agent, names));
  }

  /**
   * The variables of {@code spec.envFrom} become secrets, unless another one covers them.
   *
   * @param provided the names of those that Mandala sets
   */
  static ArchivedSecrets secrets(
      ArchivedAgent agent, Map<String, String> ofPod, Set<String> provided) {
    var named = agent.secrets().missing();
    var generated = withPrefix(ofPod, VolumeTools.SECRET_PREFIX);
    var given = withPrefix(ofPod, VolumeTools.SOURCE_PREFIX);
    given
        .keySet()
        .removeIf(
            name ->
                named.contains(name)
                    || generated.containsKey(name)
                    || provided.contains(name)
                    || agent.spec().path("env").has(name)
                    || !name.matches("[A-Za-z_]\\w*"));
    given.values().removeIf(VolumeTools.HIDDEN::equals);
    named.stream()
        .filter(generated::containsKey)
        .forEach(name -> given.put(name, generated.remove(name)));
    // The image's own variables may have such a prefix too.
    generated
        .keySet()
        .retainAll(
            agent.spec().path("generatedSecrets").valueStream().map(JsonNode::asText).toList());
    var build = withPrefix(ofPod, VolumeTools.BUILD_PREFIX);
    build.keySet().retainAll(Set.of("npmrc", "pipConf"));
    return new ArchivedSecrets(
        given, generated, build, named.stream().filter(name -> !given.containsKey(name)).toList());
  }

  static Map<String, String> withPrefix(Map<String, String> variables, String prefix) {
    var found = new TreeMap<String, String>();
    variables.forEach(
        (name, value) -> {
          if (name.startsWith(prefix)) {
            found.put(name.substring(prefix.length()), value);
          }
        });
    return found;
  }
}
