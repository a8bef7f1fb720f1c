package network.mandala.mesh.agent;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import network.mandala.identity.spore.SporeManifest;
import network.mandala.mesh.files.AppFiles;
import network.mandala.mesh.files.FileStore;
import network.mandala.mesh.log.Log;
import network.mandala.mesh.sandbox.Sandbox;
import network.mandala.terminal.Failure;
import network.mandala.terminal.file.FileModes;

/** From a digest to a process: fetches, verifies, extracts, limits and isolates. Thread-safe. */
public final class Launcher {
  private static final Set<String> DEFAULT_PROFILES = Set.of("", "demo");
  private static final Duration MAX_DELETION = Duration.ofMinutes(5);
  private static final String DELETE = "rm -rf \"$0\" || { chmod -R u+rwx \"$0\"; rm -rf \"$0\"; }";

  private final Repository repository;
  private final FileStore store;
  private final OtherMachines others;
  private final Cgroups cgroups;
  private final Sandbox sandbox;
  private final Log log;
  private final Ports ports = new Ports();
  private final ReentrantLock forks = new ReentrantLock();
  private final Set<String> warnedApps = ConcurrentHashMap.newKeySet();

  public Launcher(
      Repository repository,
      FileStore store,
      OtherMachines others,
      Cgroups cgroups,
      Sandbox sandbox,
      Log log) {
    this.repository = repository;
    this.store = store;
    this.others = others;
    this.cgroups = cgroups;
    this.sandbox = sandbox;
    this.log = log;
  }

  /** A process, the port that it was told, and what it may use. */
  record Launched(SporeProcess process, int port, Limits limits) {}

  /** Fails if a file, which nobody has signed, would take the place of the program. */
  public static void checkFiles(AppFiles files, SporeManifest manifest) {
    for (var path : files.paths()) {
      if ((path + "/").startsWith(Sandbox.APP + "/" + manifest.command() + "/")) {
        throw new Failure(
            "the file %s would hide the signed program: choose another path".formatted(path));
      }
    }
  }

  /** Whether or not it fails, {@link #cleanUp} must follow. */
  Launched launch(Slot slot, Revision revision) throws IOException {
    if (!Files.exists(repository.path(revision.digest()))) {
      others.fetchBundle(revision.digest());
    }
    var folder = slot.folder().toAbsolutePath();
    var app = folder.resolve("app");
    var manifest = extract(app, revision.digest());
    var files = loadFiles(revision.filesDigest());
    checkFiles(files, manifest);
    if (!DEFAULT_PROFILES.contains(manifest.lsmProfile()) && warnedApps.add(slot.app())) {
      log.warn(
          "%s: its lsm_profile \"%.100s\" applies only in a cluster",
          slot.app(), manifest.lsmProfile());
    }
    var limits = new Limits(revision.cpuMilli(), revision.memoryMb()).grant(manifest);
    var entries = cgroups.create(slot.name(), limits);
    var command = new ArrayList<>(List.of(manifest.command()));
    command.addAll(manifest.args().all());
    var output = slot.output().path();
    int port = ports.take(revision.firstPort());
    try {
      var prepared =
          sandbox.prepare(
              new Sandbox.Spec(
                  folder,
                  app.resolve(manifest.command()),
                  files,
                  manifest.readOnlyFs(),
                  port,
                  entries.stream().map(Path::getParent).toList(),
                  output));
      var environment = new LinkedHashMap<String, String>();
      environment.put("HOME", prepared.home());
      environment.put("HOST", "127.0.0.1");
      environment.put("HOSTNAME", slot.nodeId());
      environment.putAll(manifest.env().all());
      environment.put("PORT", String.valueOf(port));
      var launch =
          new SporeProcess.Launch(app, prepared.wrapper(), command, environment, entries, output);
      return new Launched(SporeProcess.start(launch, sandbox, forks), port, limits);
    } catch (IOException | RuntimeException e) {
      ports.release(port);
      throw e;
    }
  }

  private AppFiles loadFiles(String digest) {
    if (store.find(digest).isEmpty()) {
      others.fetchFiles(digest);
    }
    return store
        .find(digest)
        .orElseThrow(
            () ->
                new Failure(
                    "no machine that trusts this one has its files: check -trust-peer there, or run it here with -file"));
  }

  /** The file becomes executable only after its bundle has passed. */
  private SporeManifest extract(Path folder, String digest) throws IOException {
    FileModes.createPrivateFolders(folder);
    var unverified = Files.createTempFile(folder, ".", null);
    SporeManifest manifest;
    try (var out = new BufferedOutputStream(Files.newOutputStream(unverified))) {
      manifest = repository.extract(digest, out);
    }
    if (manifest.command().contains("=")
        || manifest.env().all().keySet().stream()
            .anyMatch(it -> it.isEmpty() || it.contains("="))) {
      throw new Failure("the manifest's command and the names in its env must be without \"=\"");
    }
    FileModes.set(Files.move(unverified, folder.resolve(manifest.command())), "r-x------");
    return manifest;
  }

  boolean isolates() {
    return sandbox.isolates();
  }

  boolean ranOutOfMemory(Slot slot) {
    return cgroups.ranOutOfMemory(slot.name());
  }

  void release(Launched launched) {
    ports.release(launched.port());
  }

  void cleanUp(Slot slot) throws IOException, InterruptedException {
    cgroups.remove(slot.name());
    deleteTree(slot.folder());
  }

  /**
   * A spore may leave folders that are read-only or deeper than a path can name, and a dying
   * process may still replace a folder with a link. Unlike a walk by paths, rm is safe against
   * that.
   */
  void deleteTree(Path folder) throws IOException, InterruptedException {
    if (folder.toFile().delete() || !Files.exists(folder)) {
      return;
    }
    var builder =
        new ProcessBuilder("/bin/sh", "-c", DELETE, folder.toAbsolutePath().toString())
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    builder.environment().clear();
    Process deletion;
    forks.lock();
    try {
      deletion = builder.start();
    } finally {
      forks.unlock();
    }
    if (!deletion.waitFor(MAX_DELETION) || deletion.exitValue() != 0) {
      throw new IOException("rm -rf failed on " + folder);
    }
  }
}
