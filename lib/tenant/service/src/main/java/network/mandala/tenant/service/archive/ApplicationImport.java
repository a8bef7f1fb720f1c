package network.mandala.tenant.service.archive;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.agent.application.ImportRecord;
import network.mandala.crds.agent.Agent;
import network.mandala.kubernetes.tenant.VolumeTools;
import network.mandala.tenant.api.ProjectApi;
import network.mandala.tenant.api.archive.ArchivedAgent;
import network.mandala.tenant.api.archive.ArchivedApplication;
import network.mandala.tenant.api.archive.ArchivedBlob;
import network.mandala.tenant.api.archive.ArchivedSecrets;
import network.mandala.tenant.api.archive.ImportState;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.request.Blob;
import network.mandala.tenant.api.request.Engine;
import network.mandala.tenant.api.view.AgentChange;
import network.mandala.tenant.service.portable.Renaming;

/**
 * Creates the agents of an archive stopped, loads them, and starts them. It writes nothing until
 * all is checked, and repeating it goes on safely from any step.
 *
 * <p>An import that replaces an agent keeps the Agent, and so its domains and certificates, but
 * ends its releases. No earlier code can then run on the loaded data, not even by a rollback.
 */
public record ApplicationImport(
    ProjectApi project, DataPods pods, Steps steps, Consumer<String> progress) {

  /** What a client does in its own way. */
  public interface Steps {
    /** The value of a secret that the archive lacks, with the hosts that would get it. */
    String secret(String name, List<String> hosts);

    /** Stores a source or a layer. */
    void upload(Blob blob, Supplier<InputStream> content);

    /** Replaces the data of a database. Returns notes. */
    List<String> load(String agent, Engine engine, Supplier<InputStream> dump);
  }

  /**
   * @param changes the main agent's first
   */
  public record Result(List<AgentChange> changes, List<String> notes) {}

  /** The main agent gets this name. */
  public Result run(ApplicationArchive archive, String name) throws IOException {
    return run(archive, name, new Creation.New(project.archives()));
  }

  Result run(ApplicationArchive archive, String name, Creation creation) throws IOException {
    var application = archive.application();
    var renaming = renaming(application, name);
    var states = check(renaming, creation);
    var notes = new ArrayList<>(renaming.notes());
    // The first start comes after all data is loaded, and its program may have written since.
    if (!states.contains(ImportState.STARTED)) {
      progress.accept("checking the archive");
      archive.verify();
      create(renaming, creation, blob -> archive.stream(Layout.blob(blob)));
      application.agents().forEach(agent -> creation.awaitStop(renaming.of(agent.name())));
      for (var agent : application.agents()) {
        notes.addAll(load(archive, agent, renaming.of(agent.name())));
      }
    } else if (states.contains(ImportState.ABSENT)) {
      throw new TenantError(
          ErrorCode.CONFLICT,
          "a part of this archive runs as %1$s already: choose another name with --name, or run 'mandala agent delete %1$s'"
              .formatted(name));
    } else {
      notes.add("An earlier import has loaded this archive, so no data was changed.");
    }
    // Who suspends a whole application does so for its export.
    boolean startsAll = application.agents().getFirst().suspended();
    var changes =
        application.agents().stream()
            .map(
                agent ->
                    project
                        .archives()
                        .start(
                            renaming.of(agent.name()),
                            application.id(),
                            agent.suspended() && !startsAll))
            .toList();
    return new Result(changes, notes);
  }

  Renaming renaming(ArchivedApplication application, String name) {
    return new Renaming(application, name, takenDomains(application.id()));
  }

  /** Fails if the project would refuse the application. Returns how far each agent has come. */
  List<ImportState> check(Renaming renaming, Creation creation) {
    var application = renaming.application();
    var agents = application.agents().stream().map(renaming::apply).toList();
    var states =
        agents.stream()
            .map(agent -> creation.check(agent.name(), application.id(), agent))
            .toList();
    if (!states.contains(ImportState.STARTED)) {
      project.archives().checkRoom(agents.stream().map(agent -> agent.with(null)).toList());
    }
    return states;
  }

  private Set<String> takenDomains(String archive) {
    return project.agents().list().stream()
        .filter(
            agent ->
                !ImportRecord.isLoading(agent)
                    || ImportRecord.of(agent).filter(it -> it.archive().equals(archive)).isEmpty())
        .map(Agent::getSpec)
        .flatMap(
            spec ->
                Stream.concat(
                    spec.domains().stream(),
                    Stream.ofNullable(spec.frontend()).flatMap(it -> it.domains().stream())))
        .collect(Collectors.toSet());
  }

  void create(Renaming renaming, Creation creation, Function<ArchivedBlob, InputStream> blobs) {
    var answers = new HashMap<String, String>();
    var agents =
        renaming.application().agents().stream()
            .map(renaming::apply)
            .map(agent -> completed(agent, answers))
            .toList();
    for (var agent : agents) {
      for (var blob : Layout.blobsOf(agent)) {
        var kind = blob.equals(agent.source()) ? Blob.Kind.SOURCE : Blob.Kind.LAYER;
        steps.upload(
            new Blob(kind, agent.name(), blob.sha256(), blob.sizeBytes()), () -> blobs.apply(blob));
      }
    }
    for (var agent : agents) {
      progress.accept(
          "creating %s, stopped. If this breaks off, run the same command again"
              .formatted(agent.name()));
      creation.create(agent.name(), renaming.application().id(), agent);
    }
  }

  private ArchivedAgent completed(ArchivedAgent agent, Map<String, String> answers) {
    var given = new TreeMap<>(agent.secrets().given());
    for (var name : agent.secrets().missing()) {
      var hosts =
          agent
              .spec()
              .at("/egress/secrets")
              .valueStream()
              .filter(rule -> rule.path("name").asText().equals(name))
              .flatMap(rule -> rule.path("hosts").valueStream())
              .map(JsonNode::asText)
              .toList();
      // Another service is asked about anew if it would send the value elsewhere.
      given.put(name, answers.computeIfAbsent(name + hosts, _ -> steps.secret(name, hosts)));
    }
    return agent.with(
        new ArchivedSecrets(given, agent.secrets().generated(), agent.secrets().build(), null));
  }

  private List<String> load(ApplicationArchive archive, ArchivedAgent agent, String name)
      throws IOException {
    var notes = new ArrayList<String>();
    if (agent.hasVolume() || !agent.secrets().generated().isEmpty()) {
      try (var pod = pods.volume(name)) {
        var data = new PodData(pod);
        requireGenerated(name, agent, data.readVariables());
        if (agent.hasVolume()) {
          requireLoading(name);
          progress.accept("loading the volume of " + name);
          if (!data.writeVolume(archive.stream(Layout.volume(agent.name())), agent.spec())) {
            notes.add(noteOnOwners(name));
          }
        }
      }
    }
    for (var engine : agent.engines()) {
      requireLoading(name);
      progress.accept("loading %s of %s".formatted(engine.word(), name));
      notes.addAll(
          steps.load(name, engine, () -> archive.stream(Layout.dump(agent.name(), engine))));
    }
    return notes;
  }

  static String noteOnOwners(String name) {
    return "Agent %s has no user namespace here, so all its files belong to its runAsUser, or else to user 65532. If its program must own them, set runAsUser before the export."
        .formatted(name);
  }

  void requireLoading(String name) {
    if (!ImportRecord.isLoading(project.agents().get(name))) {
      throw new TenantError(
          ErrorCode.CONFLICT,
          "another command has started agent %s meanwhile, so this one ends".formatted(name));
    }
  }

  /** Generated secrets outlive their agent, whose removed data may need them. */
  static void requireGenerated(String name, ArchivedAgent agent, Map<String, String> ofPod) {
    var present = ApplicationExport.withPrefix(ofPod, VolumeTools.SECRET_PREFIX);
    agent
        .secrets()
        .generated()
        .forEach(
            (secret, value) -> {
              if (!value.equals(present.getOrDefault(secret, value))) {
                throw new TenantError(
                    ErrorCode.CONFLICT,
                    "an earlier agent %s has left another value of the generated secret %s, which is not replaced: delete the stopped application, and choose another project or import with --name"
                        .formatted(name, secret));
              }
            });
  }
}
