package network.mandala.tenant.service.inspection;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.DatabaseState;
import network.mandala.crds.agent.PodLabels;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.kubernetes.tenant.ContainerLog;
import network.mandala.tenant.api.view.Inspection.Finding;

/**
 * Finds the databases that nobody has used. A new server says so in its log until its first use;
 * see {@code unused.sh} beside its start script.
 *
 * @param recentLog of a server's pod
 */
public record UnusedDatabases(Function<Pod, List<String>> recentLog) {
  private static final String UNUSED = "mandala: this database is unused";
  private static final String IN_USE = "mandala: this database is in use";
  private static final Duration LOG_TIMEOUT = Duration.ofSeconds(2);

  /** The server repeats its line every 30 seconds. */
  private static final String RECENT = "sinceSeconds=45&tailLines=500";

  private static final List<Server> SERVERS =
      List.of(
          new Server("postgres", "PostgreSQL", "table", "POSTGRES_URL"),
          new Server("mysql", "MySQL", "table", "MYSQL_URL"),
          new Server("mongo", "MongoDB", "collection", "MONGO_URL"),
          new Server("redis", "Redis", "key", "REDIS_URL"));

  private record Server(String engine, String title, String content, String variable) {}

  public static UnusedDatabases readWith(KubernetesClient client) {
    return new UnusedDatabases(pod -> read(client, pod));
  }

  /** A part of a log proves nothing, so a failure gives no lines. */
  private static List<String> read(KubernetesClient client, Pod pod) {
    var lines = new CopyOnWriteArrayList<String>();
    try {
      new ContainerLog(client, pod, pod.getSpec().getContainers().getFirst().getName())
          .read(RECENT, LOG_TIMEOUT, line -> lines.add(line.substring(line.indexOf(' ') + 1)));
      return lines;
    } catch (IOException claimsNothing) {
      return List.of();
    }
  }

  List<Finding> findings(Agent agent, List<Pod> pods) {
    return SERVERS.stream()
        .filter(server -> isReadyAndNeverRestored(agent, server))
        .filter(server -> pods.stream().anyMatch(pod -> runs(pod, server) && saysUnused(pod)))
        .map(server -> finding(agent, server))
        .toList();
  }

  private static boolean isReadyAndNeverRestored(Agent agent, Server server) {
    return agent.getStatus() != null
        && agent.getStatus().databases().stream()
            .anyMatch(
                database ->
                    database.name().equals(server.engine())
                        && database.state() == DatabaseState.READY
                        && database.restore() == null);
  }

  private static boolean runs(Pod pod, Server server) {
    var labels = pod.getMetadata().getLabels();
    return PodLabels.COMPONENT_DATABASE.equals(labels.get(LabelKeys.COMPONENT))
        && server.engine().equals(labels.get(LabelKeys.DATABASE));
  }

  private boolean saysUnused(Pod pod) {
    var lines = recentLog.apply(pod);
    return lines.contains(UNUSED) && !lines.contains(IN_USE);
  }

  /** No option of a push removes just one database, so it names none. */
  private static Finding finding(Agent agent, Server server) {
    return new Finding(
        Finding.DATABASE_UNUSED,
        server.engine(),
        "Its %s is billed, but looks unused: it holds no %s, and no client has stayed connected. The program may connect only when it first needs to. Otherwise set the variable that it reads: mandala agent env set %s 'NAME=${{%s}}'."
            .formatted(
                server.title(),
                server.content(),
                agent.getMetadata().getName(),
                server.variable()));
  }
}
