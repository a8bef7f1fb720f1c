package network.mandala.operator.database;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * Runs the containers of one database from the images of cluster/service-images.sh, without a
 * cluster. They share a network that has only loopback, and end with the JVM. Limits of memory are
 * not enforced. Needs root.
 */
final class LocalPods implements AutoCloseable {

  private static final String SCRIPT =
      "src/test/resources/network/mandala/operator/database/container.sh";

  private final Path folder;
  private final Path image;
  private final String host;
  private final Map<String, String> secret;
  private final Process namespaces;
  private final String firstPid;

  LocalPods(DatabaseInput input) throws IOException {
    var cache =
        System.getenv()
            .getOrDefault("MANDALA_CACHE", System.getProperty("user.home") + "/.cache/mandala");
    image = Path.of(cache, "images", "service-" + input.engine().word());
    assertThat(image).as("the image that cluster/service-images.sh makes").exists();
    host = input.name();
    secret = DatabaseCredentials.desired(input, new Random()).getData();
    folder = Files.createTempDirectory("mandala-database");
    for (var volume : List.of("data", "backups")) {
      Files.createDirectory(folder.resolve(volume));
    }
    namespaces =
        new ProcessBuilder(
                "unshare",
                "--mount",
                "--net",
                "--pid",
                "--kill-child",
                "sh",
                "-c",
                "ip link set lo up && echo ready && exec cat")
            .redirectErrorStream(true)
            .start();
    assertThat(namespaces.inputReader().readLine()).isEqualTo("ready");
    firstPid = Long.toString(namespaces.children().findFirst().orElseThrow().pid());
  }

  /** The volume "data" or "backups", as its pods see it. */
  Path volume(String name) {
    return Path.of("/proc", firstPid, "root", folder.toString(), name);
  }

  /** Lays the files of a folder over the image, for the pods that start from now on. */
  void addToImage(Path layer) throws IOException {
    Files.createSymbolicLink(folder.resolve("layer"), layer);
  }

  /** A value of the database's Secret. */
  String secret(String key) {
    return new String(Base64.getDecoder().decode(secret.get(key)), StandardCharsets.UTF_8);
  }

  /** Replaces a volume with an empty one that holds only so much. */
  void limit(String volume, int kibibytes) throws IOException {
    var size = "size=" + kibibytes + "k";
    runOnNode("mount", "-t", "tmpfs", "-o", size, "tmpfs", folder.resolve(volume).toString());
  }

  /** Rejects the next connections to a port, as K3s does until it knows of a new pod. */
  void refuseConnections(int port, int count) throws IOException {
    var rule =
        "iptables -A INPUT -p tcp --syn --dport %d -m limit --limit 1/hour --limit-burst %d -j REJECT";
    runOnNode(rule.formatted(port, count).split(" "));
  }

  /** Starts a command with the environment and the volumes of a container, and a fresh /tmp. */
  LocalPod start(Container container, List<String> command, Path input) {
    try {
      var pod = Files.createTempDirectory(folder, "pod");
      Files.createDirectory(pod.resolve("tmp"));
      Files.createFile(pod.resolve("termination-log"));
      Files.writeString(pod.resolve("hosts"), "127.0.0.1 localhost " + host + "\n");
      var line = entered();
      line.addAll(List.of("unshare", "--mount", "--pid", "--ipc", "--kill-child", "bash"));
      line.addAll(List.of(Path.of(SCRIPT).toAbsolutePath().toString(), "" + image, "" + pod));
      container.getVolumeMounts().stream()
          .filter(mount -> !mount.getName().equals("tmp"))
          .forEach(mount -> line.add(folder.resolve(mount.getName()) + ":" + mount.getMountPath()));
      line.add("--");
      container.getEnv().forEach(env -> line.add(env.getName() + "=" + valueOf(env, pod)));
      line.add("--");
      line.addAll(command);
      return new LocalPod(
          new ProcessBuilder(line)
              .redirectInput(input.toFile())
              .redirectOutput(pod.resolve("output").toFile())
              .redirectError(pod.resolve("errors").toFile())
              .start(),
          pod);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Starts a container's own command. */
  LocalPod start(Container container) {
    var command = container.getCommand().stream().map(LocalPods::expanded).toList();
    return start(container, command, Path.of("/dev/null"));
  }

  /** Runs a command inside a running container, as a probe does. */
  boolean succeedsIn(LocalPod pod, List<String> command) throws IOException {
    var first = pod.process().children().flatMap(ProcessHandle::children).findFirst();
    var environment = pod.folder().resolve("environment");
    if (first.isEmpty() || !Files.exists(environment)) {
      return false;
    }
    var pid = Long.toString(first.get().pid());
    var line = new ArrayList<>(List.of("nsenter", "--target", pid, "--mount", "--net", "--pid"));
    line.addAll(
        List.of("--ipc", "--root", "--wd", "--setuid=65532", "--setgid=65532", "env", "-i"));
    line.addAll(List.of(Files.readString(environment).split("\0")));
    command.forEach(word -> line.add(expanded(word)));
    var probe =
        new ProcessBuilder(line)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD);
    return probe.start().onExit().join().exitValue() == 0;
  }

  /** A new file that is deleted with the pods. */
  Path newFile() throws IOException {
    return Files.createTempFile(folder, "file", "");
  }

  @Override
  public void close() throws IOException {
    namespaces.getOutputStream().close();
    namespaces.onExit().join();
    new ProcessBuilder("rm", "-rf", folder.toString()).start().onExit().join();
  }

  private void runOnNode(String... words) throws IOException {
    var command = entered();
    command.addAll(List.of(words));
    assertThat(new ProcessBuilder(command).start().onExit().join().exitValue()).isZero();
  }

  private List<String> entered() {
    return new ArrayList<>(List.of("nsenter", "--target", firstPid, "--mount", "--net", "--pid"));
  }

  private String valueOf(EnvVar variable, Path pod) {
    var source = variable.getValueFrom();
    if (source == null) {
      return expanded(variable.getValue());
    }
    if (source.getSecretKeyRef() != null) {
      return secret(source.getSecretKeyRef().getKey());
    }
    return source.getFieldRef().getFieldPath().equals("status.podIP")
        ? "127.0.0.1"
        : pod.getFileName().toString();
  }

  /** The kubelet reads two dollar signs in commands and variables as one. */
  private static String expanded(String text) {
    return text.replace("$$", "$");
  }
}
