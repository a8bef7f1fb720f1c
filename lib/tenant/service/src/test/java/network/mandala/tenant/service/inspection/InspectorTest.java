package network.mandala.tenant.service.inspection;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.tenant.api.exec.ExecEvent;
import network.mandala.tenant.api.exec.ExecSession;
import network.mandala.tenant.api.exec.TerminalSize;
import network.mandala.tenant.api.view.Inspection;
import network.mandala.tenant.api.view.Inspection.Finding;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InspectorTest {
  private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
  private static final String READY = "ready: true, started: true";
  private static final String STARTING = "ready: false, started: false";
  private static final String HEADING = "socket local_address rem_address st;";
  private static final UnusedDatabases SILENT = new UnusedDatabases(_ -> List.of());

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                                    | Starting         | more than 300 seconds
          0100007F:240D                         | Starting         | --no-port
          0100007F:9C40                         | Starting         | startupSeconds
          00000000:0BB8                         | ListensElsewhere | port 3000, but not on 8080
          0100007F:0BB8                         | ListensElsewhere | --port 3000.
          00000000000000000000000000000000:0BB8 | ListensElsewhere | --port 3000.
          00000000000000000000000001000000:0050 00000000:0BB8 | ListensElsewhere | port 3000 and 80,
          00000000:0BB8 00000000:1F90           |                  |
          0100007F:1F90                         | ListensElsewhere | localhost only
          """)
  void tellsASlowStartFromAnotherPort(String listeners, String kind, String words) {
    var output =
        Stream.of(listeners.split(" "))
            .map("socket %s 00000000:0000 0A;"::formatted)
            .collect(Collectors.joining("", HEADING, "end ;"));

    assertFinds(inspect(agent("", ""), output, pod("a", STARTING)), kind, words);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          unused        | Ready                   | 11:50:00 | holds no table
          unused,in use | Ready                   | 11:50:00 |
          ''            | Ready                   | 11:50:00 |
          unused        | Preparing               | 11:50:00 |
          unused        | Ready, restore: {id: a} | 11:50:00 |
          unused        | Ready                   | 11:59:00 |
          """)
  void callsADatabaseUnusedOnlyIfItsServerSaysSoAndTheProgramHasRunAWhile(
      String said, String state, String readySince, String words) {
    var log = Stream.of(said.split(",")).map("mandala: this database is "::concat).toList();
    var server = pod("server", READY);
    server
        .getMetadata()
        .setLabels(Map.of(LabelKeys.COMPONENT, "database", LabelKeys.DATABASE, "postgres"));
    var program = pod("a", READY);
    program
        .getStatus()
        .getConditions()
        .getFirst()
        .setLastTransitionTime("2026-01-01T" + readySince + "Z");

    var inspection =
        new Inspector(_ -> printing("end ;"), new UnusedDatabases(_ -> log))
            .inspect(agent("", state), List.of(server, program), NOW);

    assertFinds(inspection, words == null ? null : Finding.DATABASE_UNUSED, words);
    assertThat(inspection.toString()).doesNotContain("--delete-data");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                       | healthCheck.path=PATH healthCheck.startupSeconds | true
          healthCheck: {path: /up} | shop healthCheck.startupSeconds                  | true
          scaling: {sleep: {}}     | startupSeconds                                   | true
          domains: [a.test]        | startupSeconds                                   | false
          frontend: {image: a}     | startupSeconds                                   | false
          price: {}                | startupSeconds                                   | false
          """)
  void aSlowStartGetsOnlyAdviceThatItsAgentCanTake(String spec, String words, boolean mayLosePort) {
    var inspection = inspect(agent(spec, ""), HEADING + "end ;", pod("a", STARTING));

    assertFinds(inspection, Finding.STARTING, words);
    assertThat(inspection.toString().contains("--no-port")).isEqualTo(mayLosePort);
  }

  @Test
  void anImageWithAVolumeIsToldToAddFoldersAndKeepThoseThatItHas() {
    var inspection =
        inspect(
            agent("storage: {mountPath: /data, folders: [/old]}", ""),
            "sqlite /a/a.db;sqlite /b/b.db;end ;",
            pod("a", READY));

    assertThat(inspection.findings())
        .hasSize(2)
        .allSatisfy(
            found -> assertThat(found.message()).endsWith("set shop storage.folders=/old,/a,/b."));
  }

  @Test
  void aCleanExitIsNoCrash() {
    var status =
        ", lastState: {terminated: {exitCode: 0, startedAt: '2026-01-01T11:49:00Z', finishedAt: '2026-01-01T11:49:30Z'}}";

    assertThat(inspect(agent("", ""), "end ;", pod("a", READY + status)))
        .isEqualTo(Inspection.NOTHING);
  }

  @ParameterizedTest
  @CsvSource({
    "Error, 11:50:00, 11:50:20, 20 s after its start. Its exit code was 7",
    "OOMKilled, 11:50:00, 11:50:20, Raise its memory limit",
    "Error, 11:50:00, 11:50:03,",
    "Unknown, 11:50:00, 11:50:20,",
    "Error, 08:00:00, 11:50:20,",
    "Error, 10:00:00, 10:00:20,"
  })
  void reportsAnEarlyCrashForAnHour(String reason, String from, String to, String words) {
    var status =
        "%s, lastState: {terminated: {exitCode: 7, reason: %s, startedAt: '2026-01-01T%sZ', finishedAt: '2026-01-01T%sZ'}}"
            .formatted(READY, reason, from, to);

    assertFinds(
        inspect(agent("", ""), "end ;", pod("a", status)),
        words == null ? null : Finding.CRASHED,
        words);
  }

  @Test
  void looksIntoTheOldestReadyPodAndTheNewestStartingOne() {
    var database = pod("database", READY);
    database.getMetadata().getLabels().put("mandala.network/component", "database");
    var ending = pod("ending", READY);
    ending.getMetadata().setDeletionTimestamp(NOW.toString());
    var pods =
        List.of(
            database,
            ending,
            pod("a", READY),
            pod("b", READY),
            pod("c", STARTING),
            pod("d", STARTING));
    var entered = new ArrayList<String>();

    var inspection =
        new Inspector(
                command -> {
                  entered.add(command.pod().getMetadata().getName());
                  return printing(HEADING + "file /" + entered.getLast() + "/x.db;end ;");
                },
                SILENT)
            .inspect(agent("", ""), pods, NOW);

    assertThat(entered).containsExactly("d", "a");
    assertThat(inspection.findings()).extracting(Finding::subject).containsExactly("8080", "/a");
  }

  @Test
  void anAgentWithoutPodsHasNoFindings() {
    assertThat(inspect(agent("", "Ready"), "sqlite /a/a.db;")).isEqualTo(Inspection.NOTHING);
  }

  @Test
  void saysWhyItCannotLook() {
    var noShell = new Session(List.<ExecEvent>of(new ExecEvent.NotStarted(127, "no")).iterator());
    var pods = List.of(pod("a", STARTING));

    assertThat(new Inspector(_ -> noShell, SILENT).inspect(agent("", ""), pods, NOW))
        .satisfies(seen -> assertThat(seen.findings()).isEmpty())
        .satisfies(seen -> assertThat(seen.unchecked().getFirst()).contains("no /bin/sh"));
    assertThat(
            new Inspector(
                    _ -> {
                      throw new KubernetesClientException("no", 403, null);
                    },
                    SILENT)
                .inspect(agent("", ""), pods, NOW))
        .as("a viewer")
        .isEqualTo(Inspection.NOTHING);
  }

  @Test
  void endlessOutputIsCutOff() {
    var endless = new Session(Stream.generate(() -> output("file /a/b.db;")).iterator());

    var result = new PodScanner(_ -> endless, Duration.ofMinutes(1)).scan(pod("a", READY));

    assertThat(result.scan().files()).hasSize(PodScanner.MOST_BYTES / "file /a/b.db;".length());
    assertThat(result.unchecked()).hasSize(1);
    assertThat(endless.closed().getCount()).isZero();
  }

  @Test
  void aScriptThatNeverEndsIsStopped() throws InterruptedException {
    var silent = new Session(List.<ExecEvent>of().iterator());

    var result = new PodScanner(_ -> silent, Duration.ofSeconds(1)).scan(pod("a", READY));

    assertThat(result.unchecked()).hasSize(1);
    assertThat(silent.closed().await(1, TimeUnit.MINUTES)).isTrue();
  }

  private static void assertFinds(Inspection inspection, String kind, String words) {
    assertThat(inspection.findings())
        .hasSize(kind == null ? 0 : 1)
        .allSatisfy(found -> assertThat(found.kind()).isEqualTo(kind))
        .allSatisfy(found -> assertThat(found.message()).contains(words));
  }

  private static Inspection inspect(Agent agent, String output, Pod... pods) {
    return new Inspector(_ -> printing(output), SILENT).inspect(agent, List.of(pods), NOW);
  }

  private static ExecSession printing(String records) {
    return new Session(List.of(output(records), new ExecEvent.Ended(0)).iterator());
  }

  private static ExecEvent output(String records) {
    return new ExecEvent.Output(records.replace(';', '\0').getBytes(StandardCharsets.UTF_8));
  }

  private static Agent agent(String spec, String stateOfPostgres) {
    return Serialization.unmarshal(
        """
        metadata: {name: shop}
        spec: {source: {image: a}, %s}
        status: {databases: [%s]}
        """
            .formatted(
                spec,
                stateOfPostgres.isEmpty()
                    ? ""
                    : "{name: postgres, state: %s}".formatted(stateOfPostgres)),
        Agent.class);
  }

  private static Pod pod(String name, String status) {
    return Serialization.unmarshal(
        """
        metadata: {name: %s, labels: {mandala.network/component: agent}}
        spec:
          containers:
          - name: agent
            ports: [{containerPort: 8080}]
            startupProbe: {tcpSocket: {port: 8080}, periodSeconds: 1, failureThreshold: 300}
        status:
          conditions: [{type: Ready, status: 'True', lastTransitionTime: '2026-01-01T11:50:25Z'}]
          containerStatuses: [{state: {running: {startedAt: '2026-01-01T11:50:21Z'}}, %s}]
        """
            .formatted(name, status),
        Pod.class);
  }

  /** After its events it stays silent until it is interrupted. */
  private record Session(Iterator<ExecEvent> events, CountDownLatch closed) implements ExecSession {
    Session(Iterator<ExecEvent> events) {
      this(events, new CountDownLatch(1));
    }

    @Override
    public Optional<ExecEvent> next(Duration patience) throws InterruptedException {
      if (!events.hasNext()) {
        closed.await();
      }
      return Optional.of(events.next());
    }

    @Override
    public boolean write(byte[] bytes, int length) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void endInput() {
      throw new UnsupportedOperationException();
    }

    @Override
    public void resize(TerminalSize size) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void close() {
      closed.countDown();
    }
  }
}
