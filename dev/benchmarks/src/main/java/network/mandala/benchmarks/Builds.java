package network.mandala.benchmarks;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import network.mandala.crds.agent.Agent;

/**
 * The same program built by the builder and by buildah in turn, on the same node: for a new agent,
 * and then with one changed line. Each is timed from the start of its push until the Agent has the
 * new image.
 */
final class Builds {

  private static final long PATIENCE_SECONDS = 240;

  private final KubernetesClient client;
  private final Path mandala;
  private final Path work;
  private final String project;
  private final int runs;

  /**
   * @param copy of {@link HundredFiles}, and the name of its agent
   */
  private record Way(String name, String copy, String runtime, List<Duration> times) {
    Way(String name, String copy, String runtime) {
      this(name, copy, runtime, new ArrayList<>());
    }
  }

  /**
   * @param mandala the command line
   * @param work an empty folder
   * @param project that is ready
   * @param runs how often a line is changed
   */
  Builds(KubernetesClient client, Path mandala, Path work, String project, int runs) {
    this.client = client;
    this.mandala = mandala;
    this.work = work;
    this.project = project;
    this.runs = runs;
  }

  void run() throws Exception {
    var source = new HundredFiles(work.resolve("app"));
    var ways =
        List.of(
            new Way("the builder", "node", "node"),
            new Way("buildah", "docker", "docker"),
            new Way("buildah, installing nothing", "bare", "docker"));
    for (int run = 0; run <= runs; run++) {
      source.write(run);
      for (var way : ways) {
        way.times().add(build(source.folder(way.copy()), way.runtime(), way.copy()));
      }
    }
    System.out.println(Sample.header());
    for (var way : ways) {
      var times = way.times();
      System.out.println(new Sample("first build: " + way.name(), times.subList(0, 1)).row());
      System.out.println(
          new Sample("changed line: " + way.name(), times.subList(1, times.size())).row());
    }
    build(source.folder("node"), "node", "again");
    System.out.printf(
        "the same source for two agents has %s%n",
        digest("node").equals(digest("again")) ? "the same digest" : "different digests");
  }

  private Duration build(Path folder, String runtime, String name) throws Exception {
    var before = imageOf(agent(name).get());
    var built =
        agent(name)
            .informOnCondition(
                agents -> agents.stream().anyMatch(one -> !Objects.equals(imageOf(one), before)))
            .thenApply(_ -> System.nanoTime());
    long start = System.nanoTime();
    push(folder, runtime, name);
    return Duration.ofNanos(built.get(PATIENCE_SECONDS, TimeUnit.SECONDS) - start);
  }

  private void push(Path folder, String runtime, String agent)
      throws IOException, InterruptedException {
    var log = work.resolve(agent + ".log");
    var process =
        new ProcessBuilder(
                List.of(
                    mandala.toString(),
                    "agent",
                    "push",
                    folder.toString(),
                    "--project",
                    project,
                    "--name",
                    agent,
                    "--runtime",
                    runtime))
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    if (process.waitFor() != 0) {
      throw new IllegalStateException("mandala agent push failed: " + Files.readString(log));
    }
  }

  private Resource<Agent> agent(String name) {
    return client.resources(Agent.class).inNamespace("mandala-project-" + project).withName(name);
  }

  private static String imageOf(Agent agent) {
    return agent == null || agent.getStatus() == null ? null : agent.getStatus().image();
  }

  private String digest(String name) {
    var image = imageOf(agent(name).get());
    return image.substring(image.indexOf('@') + 1);
  }
}
