package network.mandala.operator.database;

import java.util.Map;
import java.util.Optional;
import network.mandala.agent.volume.AgentClaim;
import network.mandala.crds.agent.Database;
import network.mandala.operator.config.OperatorConfig;

/** A database of the agent {@code hello} of project {@code demo}. */
final class ADatabase {

  private static final OperatorConfig.Images IMAGES =
      new OperatorConfig.Images(
          "registry/builder:1",
          "registry.example/mandala/activator:1",
          "registry/node:22",
          "registry/python:3",
          Map.of(),
          Map.of(),
          "registry/nginx:1",
          "registry/buildah:1",
          "registry/mysql:9",
          "registry/mongo:8",
          "registry/redis:8",
          Map.of("18", "registry/postgres:18"));

  private ADatabase() {}

  static DatabaseInput of(DatabaseEngine engine) {
    return of(engine, new Database(null, null, null, null));
  }

  static DatabaseInput of(DatabaseEngine engine, Database spec) {
    return of(engine, spec, null);
  }

  static DatabaseInput of(DatabaseEngine engine, Database spec, AgentClaim liveBackups) {
    return new DatabaseInput(
        "demo",
        "mandala-project-demo",
        "hello",
        engine,
        spec,
        IMAGES,
        "",
        false,
        "",
        "",
        new DatabaseInput.Claims(
            "hello-" + engine.word(), "hello-" + engine.word() + "-backups", false, liveBackups),
        engine == DatabaseEngine.POSTGRES
            ? PostgresVersion.choose(
                spec.version(), Optional.empty(), Optional.empty(), IMAGES.postgres())
            : null);
  }

  static DatabaseInput afterRestore(DatabaseInput input, String id) {
    return new DatabaseInput(
        input.project(),
        input.namespace(),
        input.agent(),
        input.engine(),
        input.spec(),
        input.images(),
        input.runtimeClassName(),
        input.stopped(),
        input.rotation(),
        DatabaseJob.restoreOf(id),
        input.claims(),
        input.version());
  }
}
