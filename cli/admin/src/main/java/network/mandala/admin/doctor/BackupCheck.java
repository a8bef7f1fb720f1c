package network.mandala.admin.doctor;

import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import network.mandala.admin.doctor.Probe.Exit;
import network.mandala.admin.doctor.Verdict.Passed;
import network.mandala.admin.doctor.Verdict.Pending;
import network.mandala.crds.agent.DatabaseRequest;
import network.mandala.crds.agent.DatabaseStatus;
import network.mandala.tenant.api.request.Engine;

/** Starts one engine, writes a marker, backs it up, changes it, and gets it back by a restore. */
record BackupCheck(Tenant tenant, Engine engine, Waiter waiter) {
  String run() {
    var databases = tenant.project().databases();
    tenant.push(agent(), tenant.sources().withDatabase(engine));
    waiter.await(() -> tenant.readiness(agent()));
    withTools(pod -> write(pod, Marker.SAVED));
    var backup = await("backup", databases.backup(agent(), engine), DatabaseStatus::backup);
    withTools(pod -> write(pod, Marker.CHANGED));
    await("restore", databases.restore(agent(), engine, backup), DatabaseStatus::restore);
    waiter.await(() -> tenant.readiness(agent()));
    withTools(pod -> expect(pod, Marker.SAVED));
    return "it started, was backed up, and was restored with its data";
  }

  private String agent() {
    return engine.word();
  }

  /** The pod needs as much memory as the server, so it does not stay beside a backup's pod. */
  private void withTools(Consumer<String> use) {
    var oneOffs = tenant.project().oneOffs();
    var id = HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextInt());
    use.accept(
        waiter.await(
            () -> {
              oneOffs.hold(agent(), id, engine);
              var tools = oneOffs.get(agent(), id);
              return tools.pod() != null
                  ? new Passed(tools.pod())
                  : new Pending(
                      "The pod of the database's tools does not run yet: " + tools.message(),
                      Remedies.MORE_TIME,
                      Verdict.UNTIL_TIMEOUT);
            }));
    oneOffs.release(agent(), id);
  }

  private void write(String pod, String value) {
    exec(pod, new Marker(engine).write(value), this::succeeded);
    expect(pod, value);
  }

  private void expect(String pod, String value) {
    exec(pod, new Marker(engine).read(), exit -> holds(value, exit));
  }

  private void exec(String pod, List<String> command, Function<Exit, Verdict> judge) {
    waiter.await(() -> new Probe(tenant.project(), agent()).exec(pod, command, judge));
  }

  private Verdict succeeded(Exit exit) {
    return exit.code() == 0
        ? new Passed("")
        : new Pending("The database's client failed: " + exit.errors(), remedy(), Verdict.BRIEFLY);
  }

  Verdict holds(String value, Exit read) {
    var found = Marker.valuesIn(read.output());
    return read.code() != 0 || found.equals(List.of(value))
        ? succeeded(read)
        : new Pending(
            "The database should hold %s, but holds %s.".formatted(value, found),
            remedy(),
            Verdict.BRIEFLY);
  }

  /** Returns the request's message, which for a backup is its name. */
  private String await(String task, String id, Function<DatabaseStatus, DatabaseRequest> request) {
    return waiter.await(
        () -> done(task, id, request.apply(tenant.project().databases().list(agent()).getFirst())));
  }

  Verdict done(String task, String id, DatabaseRequest request) {
    if (request == null || !request.id().equals(id) || request.state() == null) {
      return new Pending("Waiting for the operator.", Remedies.MORE_TIME, Verdict.UNTIL_TIMEOUT);
    }
    var message = request.message() == null ? "" : request.message();
    return switch (request.state()) {
      case DONE -> new Passed(message);
      case RUNNING ->
          new Pending(
              "Waiting for the %s. %s".formatted(task, message).strip(),
              Remedies.MORE_TIME,
              Verdict.UNTIL_TIMEOUT);
      case FAILED ->
          new Pending("The %s failed: %s".formatted(task, message), remedy(), Duration.ZERO);
    };
  }

  private String remedy() {
    return "Check the chart's image for %s, the default StorageClass, and that a new pod reaches the Services of its project."
        .formatted(engine.word());
  }
}
