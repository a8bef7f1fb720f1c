package network.mandala.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.mandala.cli.Main;
import network.mandala.http.Json;
import network.mandala.identity.spore.SporeKey;

/** Builds and publishes spores in a folder, starts meshes as processes, and ends them all. */
final class Meshes implements AutoCloseable {
  private final Path folder;
  private final List<MeshProcess> started = new ArrayList<>();
  private final Map<String, String> environment =
      new HashMap<>(Map.of("SECRET_OF_THE_MESH", "hidden", "LC_ALL", "C.UTF-8"));

  Meshes(Path folder) {
    this.folder = folder;
  }

  static Path compile(String source, Path program) throws IOException, InterruptedException {
    var go =
        new ProcessBuilder("go", "build", "-o", program.toString(), source)
            .redirectErrorStream(true);
    go.environment().put("CGO_ENABLED", "0");
    var process = go.start();
    var output = process.inputReader().readAllAsString();
    assertThat(process.waitFor()).as(output).isZero();
    return program;
  }

  /** Runs a command that ends by itself, and returns its standard output. */
  static String mesh(Object... arguments) {
    var words = new ArrayList<>(List.of("mesh"));
    List.of(arguments).forEach(argument -> words.add(argument.toString()));
    var all = words.toArray(String[]::new);
    var out = new StringWriter();
    var err = new StringWriter();
    int code =
        Main.commandLine(all)
            .setOut(new PrintWriter(out))
            .setErr(new PrintWriter(err))
            .execute(all);
    assertThat(code).as("%s", err).isZero();
    return out.toString().strip();
  }

  /** Returns the digest. */
  String publish(Path program, String greeting) throws IOException {
    var manifest =
        Json.object().put("name", "probe").put("version", greeting).put("command", "probe");
    manifest.putPOJO("env", Map.of("GREETING", greeting, "odd.name", "$(id) 'é' \""));
    manifest.putArray("args").add("two words; $HOME");
    var file = Files.write(folder.resolve("manifest.json"), Json.bytes(manifest));
    return publish(file, program, "probe-" + greeting);
  }

  String publish(Path manifest, Path program, String bundle) {
    mesh("build", "-manifest", manifest, "-binary", program, "-out", folder.resolve("out"));
    return mesh(
            "publish",
            "-spore",
            folder.resolve("out/" + bundle + ".spore"),
            "-repo",
            folder.resolve("repo"))
        .lines()
        .findFirst()
        .orElseThrow()
        .replace("Digest: ", "");
  }

  /** Meshes that start from now on look for programs only there. */
  void setPath(Path programs) {
    environment.put("PATH", programs.toString());
  }

  String signer() throws IOException {
    return SporeKey.parse(Files.readAllBytes(folder.resolve("out/private.key")))
        .publicKey()
        .base64();
  }

  /** On a free port of loopback, patient with a busy machine, and without cgroups. */
  MeshProcess start(String dir, String options) throws IOException {
    var edge = options.contains("-edge") ? "" : " -edge 127.0.0.1:0";
    return run(dir, options + edge + " -startup 90s -warmup 200ms -no-limits");
  }

  MeshProcess run(String dir, String options) throws IOException {
    var command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Dmandala.home=" + Path.of("../..").toRealPath(),
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "mesh",
                "run",
                "-dir",
                dir));
    command.addAll(List.of(options.strip().split(" +")));
    var output = Files.createTempFile(folder, dir, ".txt");
    var builder =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder.environment().putAll(environment);
    var mesh = new MeshProcess(builder.start(), output, folder.resolve(dir));
    started.add(mesh);
    return mesh;
  }

  @Override
  public void close() {
    started.forEach(mesh -> mesh.process().destroy());
    started.forEach(mesh -> mesh.process().onExit().join());
  }
}
