package network.mandala.operator.database;

import java.util.Arrays;
import java.util.Optional;
import network.mandala.crds.agent.Database;
import network.mandala.crds.agent.Databases;
import network.mandala.kubernetes.database.DatabaseScript;
import network.mandala.operator.config.OperatorConfig;

/** The supported databases. An agent can have one of each. */
public enum DatabaseEngine {
  MYSQL("mysql", "MySQL", 3306, "agent", "agent", "", "512Mi"),
  MONGO("mongo", "MongoDB", 27017, "agent", "agent", "?authSource=admin", "512Mi"),
  REDIS("redis", "Redis", 6379, "default", "0", "", "256Mi"),
  POSTGRES("postgres", "PostgreSQL", 5432, "agent", "agent", "", "512Mi");

  private final String word;
  private final String title;
  private final int port;
  private final String username;
  private final String database;
  private final String urlSuffix;
  private final String memory;

  DatabaseEngine(
      String word,
      String title,
      int port,
      String username,
      String database,
      String urlSuffix,
      String memory) {
    this.word = word;
    this.title = title;
    this.port = port;
    this.username = username;
    this.database = database;
    this.urlSuffix = urlSuffix;
    this.memory = memory;
  }

  /** The name in the spec and in object names. */
  public String word() {
    return word;
  }

  /** The name in messages. */
  public String title() {
    return title;
  }

  DatabaseScript script() {
    return new DatabaseScript(word);
  }

  int port() {
    return port;
  }

  String username() {
    return username;
  }

  /** Name of the database that the user owns. */
  String database() {
    return database;
  }

  String url(String host, String password) {
    return "%s://%s:%s@%s:%d/%s%s"
        .formatted(scheme(), username, password, host, port, database, urlSuffix);
  }

  private String scheme() {
    return switch (this) {
      case MONGO -> "mongodb";
      case POSTGRES -> "postgresql";
      case MYSQL, REDIS -> word;
    };
  }

  String defaultMemory() {
    return memory;
  }

  /** Names of its environment variables begin with it. */
  String prefix() {
    return name();
  }

  /** This engine's entry in a spec. */
  public Optional<Database> in(Databases databases) {
    return Optional.ofNullable(
        switch (this) {
          case MYSQL -> databases.mysql();
          case MONGO -> databases.mongo();
          case POSTGRES -> databases.postgres();
          case REDIS -> databases.redis();
        });
  }

  String image(OperatorConfig.Images images, PostgresVersion version) {
    return switch (this) {
      case MYSQL -> images.mysql();
      case MONGO -> images.mongo();
      case POSTGRES -> version.image();
      case REDIS -> images.redis();
    };
  }

  /** Returns host:port for the name of a database's objects, and nothing for another name. */
  public static Optional<String> findAddress(String name) {
    return parse(name.substring(name.lastIndexOf('-') + 1)).map(engine -> name + ":" + engine.port);
  }

  public static Optional<DatabaseEngine> parse(String word) {
    return Arrays.stream(values()).filter(engine -> engine.word.equals(word)).findFirst();
  }
}
