package network.mandala.tenant.service.archive;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import network.mandala.agent.application.ImportRecord;
import network.mandala.kubernetes.tenant.OneOff;
import network.mandala.tenant.api.archive.ArchivedAgent;
import network.mandala.tenant.api.archive.ArchivedApplication;
import network.mandala.tenant.api.archive.ArchivedBlob;
import network.mandala.tenant.api.archive.ImportState;
import network.mandala.tenant.api.request.Engine;
import network.mandala.tenant.service.progress.AgentProgress;

/** Streams an application from an export into an import, and holds the pods that this needs. */
final class MoveTransfer implements AutoCloseable {
  private final ApplicationExport origin;
  private final ApplicationImport destination;
  private final MoveWaits waits;
  private final Creation creation;
  private final String main;
  private final List<DataPods.Shell> held = new ArrayList<>();
  private final Map<String, PodData> originPods = new LinkedHashMap<>();
  private final Map<String, VolumeCopy> volumes = new LinkedHashMap<>();
  private final Consumer<String> notes;
  private final Runnable requireOwnRecord;
  private Map<String, JsonNode> specs;
  private ArchivedApplication application;

  MoveTransfer(
      ApplicationExport origin,
      ApplicationImport destination,
      MoveWaits waits,
      String main,
      Consumer<String> notes,
      Runnable requireOwnRecord) {
    this.origin = origin;
    this.destination = destination;
    this.waits = waits;
    this.creation = new Creation.New(destination.project().archives());
    this.main = main;
    this.notes = notes;
    this.requireOwnRecord = requireOwnRecord;
  }

  /** The copy's agents will have the move's ID as that of their archive. */
  void check(String id) {
    specs = origin.loadSpecs(main);
    var described = origin.project().archives().export(main);
    application =
        new ArchivedApplication(
            described.version(), id, described.createdAt(), described.agents(), described.notes());
    MovePlan.requireSelfContained(
        application, origin.project().agents().list(), destination.project().agents().list());
    var renaming = destination.renaming(application, main);
    if (destination.check(renaming, creation).contains(ImportState.STARTED)) {
      throw MovePlan.conflict(
          "the copy of agent %s was started without its data: delete it there", main);
    }
    renaming.notes().forEach(notes);
  }

  void create() throws IOException {
    var agents = new ArrayList<ArchivedAgent>();
    for (var agent : application.agents()) {
      // A stopped agent's databases run only while this pod is held.
      var pod = hold(origin.pods().volume(agent.name()));
      originPods.put(agent.name(), pod);
      var found = new ArrayList<String>();
      agents.add(agent.with(origin.readSecrets(agent, pod, found)));
      found.forEach(notes);
      if (!agent.hasVolume() && agent.engines().isEmpty()) {
        held.removeLast().close();
      }
    }
    application = application.with(agents);
    requireOwnRecord.run();
    var renaming = destination.renaming(application, main);
    destination.create(
        renaming, creation, blob -> StreamPipe.open(out -> origin.copy(of(blob), blob, out)));
    for (var agent : agents) {
      var name = agent.name();
      requireTurn(name);
      // An earlier command that still runs must lose its pods.
      OneOff.of(destination.project().agents().get(name))
          .forEach(request -> destination.project().oneOffs().release(name, request.id()));
      waits.until(() -> AgentProgress.ofImport(destination.project().agents().get(name)));
      agent.engines().forEach(engine -> waits.prepareLoad(name, engine));
    }
  }

  void copyFiles() throws IOException {
    for (var agent : application.agents()) {
      if (agent.hasVolume() || !agent.secrets().generated().isEmpty()) {
        var pod = hold(destination.pods().volume(agent.name()));
        ApplicationImport.requireGenerated(agent.name(), agent, pod.readVariables());
        if (agent.hasVolume()) {
          volumes.put(
              agent.name(), new VolumeCopy(originPods.get(agent.name()), pod, agent.spec()));
        }
      }
    }
    for (var agent : application.agents()) {
      for (var engine : agent.engines()) {
        requireTools(agent.name(), engine);
      }
    }
    for (var volume : volumes.entrySet()) {
      requireTurn(volume.getKey());
      origin.progress().accept("copying the volume of %s while it runs".formatted(volume.getKey()));
      if (!volume.getValue().copyWhileRunning()) {
        notes.accept(ApplicationImport.noteOnOwners(volume.getKey()));
      }
    }
    // The pause then holds only what changes during this shorter pass.
    for (var copy : volumes.values()) {
      var _ = copy.copyWhileRunning();
    }
    requireUnchanged();
  }

  /** Both pods must start beside those of the volumes, as they will in the pause. */
  private void requireTools(String agent, Engine engine) throws IOException {
    origin.progress().accept("checking the tools for %s of %s".formatted(engine.word(), agent));
    try (var here = origin.pods().database(agent, engine);
        var there = destination.pods().database(agent, engine)) {
      if (engine == Engine.MONGO) {
        requireMongoDb(agent, here, "origin");
        requireMongoDb(agent, there, "destination");
      }
    }
  }

  /** It tells the two apart as mongo.sh does. */
  private static void requireMongoDb(String agent, DataPods.Shell tools, String side)
      throws IOException {
    if (new PodData(tools).text(List.of("/bin/sh", "-c", "command -v mongod || true")).isBlank()) {
      throw MovePlan.conflict(
          "agent %s has FerretDB at the %s, which has no export or import, so it cannot move: add --undo, push it there, and copy its documents through 'mandala database tunnel'",
          agent, side);
    }
  }

  void copyRest() throws IOException {
    for (var volume : volumes.entrySet()) {
      requireTurn(volume.getKey());
      origin.progress().accept("copying what has changed on the volume of " + volume.getKey());
      if (!volume.getValue().finish()) {
        throw new IOException(
            "the copy of the volume of %s differs from it: stop what else writes to it"
                .formatted(volume.getKey()));
      }
    }
    for (var agent : application.agents()) {
      for (var engine : agent.engines()) {
        copyDatabase(agent.name(), engine);
      }
    }
    requireUnchanged();
  }

  private void copyDatabase(String agent, Engine engine) throws IOException {
    requireTurn(agent);
    origin.progress().accept("copying %s of %s".formatted(engine.word(), agent));
    StreamPipe.Writer dump =
        out -> {
          try (var tools = origin.pods().database(agent, engine)) {
            new PodData(tools).readDump(out);
          }
        };
    var opened = new ArrayList<StreamPipe>();
    Supplier<InputStream> open =
        () -> {
          opened.add(StreamPipe.open(dump));
          return opened.getLast();
        };
    destination.steps().load(agent, engine, open).forEach(notes);
    opened.getLast().requireWhole();
  }

  /** A later command takes the record first, and then ends the pods that are held by then. */
  private void requireTurn(String agent) {
    requireOwnRecord.run();
    destination.requireLoading(agent);
  }

  private void requireUnchanged() throws IOException {
    if (!origin.loadSpecs(main).equals(specs)) {
      throw new IOException(
          "%s or one of its services was deployed or changed meanwhile".formatted(main));
    }
    var there = destination.project().agents().list();
    MovePlan.requireSelfContained(application, origin.project().agents().list(), there);
    for (var agent : application.agents()) {
      if (there.stream()
          .filter(it -> ImportRecord.isLoading(it) && !it.isMarkedForDeletion())
          .noneMatch(it -> MovePlan.name(it).equals(agent.name()))) {
        throw new IOException(
            "the copy of %s was deleted or started meanwhile".formatted(agent.name()));
      }
    }
  }

  private String of(ArchivedBlob blob) {
    return application.agents().stream()
        .filter(agent -> Layout.blobsOf(agent).contains(blob))
        .findFirst()
        .orElseThrow()
        .name();
  }

  private PodData hold(DataPods.Shell shell) {
    held.add(shell);
    return new PodData(shell);
  }

  /** It may be called twice. */
  @Override
  public void close() {
    while (!held.isEmpty()) {
      held.removeLast().close();
    }
  }
}
