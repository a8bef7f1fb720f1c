package network.mandala.builder;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.cloud.tools.jib.api.Containerizer;
import com.google.cloud.tools.jib.api.Jib;
import com.google.cloud.tools.jib.api.JibContainerBuilder;
import com.google.cloud.tools.jib.api.RegistryImage;
import com.google.cloud.tools.jib.api.buildplan.AbsoluteUnixPath;
import com.google.cloud.tools.jib.api.buildplan.Platform;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import network.mandala.registry.LocalRegistry;
import network.mandala.registry.Progress;
import network.mandala.registry.Reference;
import network.mandala.registry.artifact.ArtifactStore;
import network.mandala.registry.artifact.Limits;
import network.mandala.source.FolderFiles;

/** The build of one agent as its Job runs it, but in this process and with folders of its own. */
final class BuildRun {
  static final Instant NOON = Instant.parse("2026-03-01T12:00:00Z");

  final Path work;
  final Map<String, String> environment = new HashMap<>();
  private final Path terminationLog;
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private Supplier<Instant> started = Instant::now;

  BuildRun(LocalRegistry registry, Path folder, String runtime, String target) throws IOException {
    work = Files.createDirectories(folder.resolve("work"));
    terminationLog = folder.resolve("termination-log");
    Path grant = Files.createDirectories(folder.resolve("grant"));
    Files.writeString(grant.resolve("host"), registry.host());
    Files.writeString(grant.resolve("username"), LocalRegistry.OWNER.username());
    Files.writeString(grant.resolve("password"), LocalRegistry.OWNER.password() + "\n");
    environment.put("MANDALA_WORK", work.toString());
    environment.put("MANDALA_GRANT", grant.toString());
    environment.put("MANDALA_TERMINATION_LOG", terminationLog.toString());
    environment.put("MANDALA_RUNTIME", runtime);
    environment.put(
        "MANDALA_SOURCE",
        registry.reference("demo/hello/source@sha256:" + "0".repeat(64)).toString());
    environment.put("MANDALA_BASE_IMAGE", registry.reference("mandala/base:1").toString());
    environment.put("MANDALA_TARGET_IMAGE", registry.reference(target).toString());
    environment.put("MANDALA_REGISTRY_INSECURE", "true");
    environment.put("MANDALA_RESULT", Files.createDirectories(folder.resolve("result")).toString());
  }

  /** Pushes the small image that is the base of others. */
  static void pushBase(LocalRegistry registry, Path folder) throws Exception {
    pushBase(registry, folder, "mandala/base:1", "amd64");
  }

  static void pushBase(LocalRegistry registry, Path folder, String name, String... architectures)
      throws Exception {
    Path file = Files.writeString(folder.resolve("base-file"), "of the base");

    var platforms =
        Arrays.stream(architectures)
            .map(word -> new Platform(word, "linux"))
            .collect(Collectors.toSet());
    var base =
        Jib.fromScratch()
            .addLayer(List.of(file), AbsoluteUnixPath.get("/etc"))
            .addEnvironmentVariable("FROM_BASE", "yes")
            .addEnvironmentVariable("HOME", "/home/nonroot")
            .setCreationTime(Instant.EPOCH)
            .setPlatforms(platforms);
    push(base, registry.reference(name), folder);
  }

  static void push(JibContainerBuilder content, Reference name, Path folder) throws Exception {
    System.setProperty("sendCredentialsOverHttp", "true");
    var image =
        RegistryImage.named(name.toString())
            .addCredential(LocalRegistry.OWNER.username(), LocalRegistry.OWNER.password());
    content.containerize(
        Containerizer.to(image)
            .setAllowInsecureRegistries(true)
            .setBaseImageLayersCache(folder.resolve("cache"))
            .setApplicationLayersCache(folder.resolve("cache")));
  }

  /** Packs and pushes {@code folder} as the source of this build. */
  Reference pushSource(LocalRegistry registry, Path folder) throws IOException {
    try (var client = registry.client()) {
      var pushed =
          new ArtifactStore(client)
              .push(
                  folder, registry.reference("demo/hello/source"), Limits.DEFAULT, Progress.SILENT);
      environment.put("MANDALA_SOURCE", pushed.reference().toString());
      return pushed.reference();
    }
  }

  /** Puts a file into the shared folder, as an earlier step would have: "source/index.js". */
  Path write(String path, String content) throws IOException {
    Path file = work.resolve(path);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, content);
  }

  /** Leaves the plan of the source that was written here, as the first step would have done. */
  BuildRun plan() throws IOException {
    var settings = Settings.of(environment);
    var plan = SourcePlan.of(settings, FolderFiles.in(settings.sourceFolder()));
    FirstResult.of(settings).write(ImagePlan.of(false, plan, ""), plan.steps());
    return this;
  }

  /** Lets its steps begin that long after a fixed noon, so that no test depends on midnight. */
  BuildRun after(Duration time) {
    started = () -> NOON.plus(time);
    return this;
  }

  int run(String... arguments) throws IOException {
    output.reset();
    Files.deleteIfExists(terminationLog);
    return new Main(environment, new PrintStream(output, true, UTF_8), started.get())
        .run(arguments);
  }

  record Finished(int exitCode, String output) {}

  /** As {@link #run}, in a process of its own. */
  Finished process(String step) throws IOException, InterruptedException {
    var builder =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-cp",
            System.getProperty("java.class.path"),
            Main.class.getName(),
            step);
    builder.environment().clear();
    builder.environment().putAll(environment);
    builder.environment().put("LC_ALL", "C.UTF-8");
    var process = builder.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    if (!process.waitFor(60, TimeUnit.SECONDS)) {
      throw new IllegalStateException("it has closed its output and does not end");
    }
    return new Finished(process.exitValue(), output);
  }

  String output() {
    return output.toString(UTF_8);
  }

  /** The termination log of the last run. */
  JsonNode outcome() throws IOException {
    return new ObjectMapper().readTree(Files.readAllBytes(terminationLog));
  }
}
