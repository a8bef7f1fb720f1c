package network.mandala.source.detect;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.source.SourceFiles;

/** A managed database, and how files name it. */
public enum Engine {
  POSTGRES(
      5432,
      "postgres(ql)?|pgvector|pgautoupgrade",
      "postgres(ql)?",
      "POSTGRES(QL)?|PG",
      "\"(pg|postgres)\"|psycopg|asyncpg|lib/pq|jackc/pgx|'pg'|org\\.postgresql|\"vecs"),
  MYSQL(
      3306,
      "mysql(-server)?|mariadb|percona(-server)?",
      "mysql2?|mariadb",
      "MYSQL|MARIADB",
      "(?i)mysql"),
  MONGO(
      27017,
      "mongo|mongodb(-community-server)?",
      "mongodb",
      "MONGO(DB)?",
      "mongoose|mongodb|pymongo"),
  REDIS(6379, "redis(mod)?|valkey|redis-stack(-server)?", "rediss?", "REDIS|VALKEY", "redis");

  public final int port;

  /** A pattern for what the names of its variables begin with. */
  public final String prefix;

  private final String images;
  private final String schemes;
  private final Pattern drivers;

  Engine(int port, String images, String schemes, String prefix, String drivers) {
    this.port = port;
    this.images = images;
    this.schemes = schemes;
    this.prefix = prefix;
    this.drivers = Pattern.compile(drivers);
  }

  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  public boolean isSql() {
    return this == POSTGRES || this == MYSQL;
  }

  public boolean hasDriverIn(SourceFiles files) {
    return drivers.matcher(packageLists(files)).find();
  }

  public static String packageLists(SourceFiles files) {
    return Stream.of(
            "package.json",
            "requirements.txt",
            "pyproject.toml",
            "go.mod",
            "Gemfile",
            "pom.xml",
            "Cargo.toml")
        .flatMap(file -> files.text(file).stream())
        .collect(Collectors.joining("\n"));
  }

  /** Whether a variable of this name holds its address. */
  public boolean isAddress(String name) {
    return name.matches(
        "(%s%s)_?(URL|URI|DSN|HOST|SERVER|CONNECTION_STRING)"
            .formatted(
                prefix, this == REDIS ? "" : "|DATABASE|DB|SQLALCHEMY_DATABASE|SPRING_DATASOURCE"));
  }

  public static Optional<Engine> ofImage(String image) {
    return Stream.of(values())
        .filter(engine -> imageName(image).matches(engine.images))
        .findFirst();
  }

  public static Optional<Engine> ofUrl(String url) {
    return Stream.of(values())
        .filter(engine -> url.matches("(jdbc:)?(" + engine.schemes + ")(\\+\\w+)?://.*"))
        .findFirst();
  }

  /** Without registry, owner and tag. */
  public static String imageName(String image) {
    return image.substring(image.lastIndexOf('/') + 1).replaceFirst("[:@].*", "");
  }

  /** Returns the variables that the owner of such a database has without a line in its spec. */
  public List<String> standardNames() {
    var names =
        Stream.of("URL", "HOST", "PORT", "USER", "PASSWORD", "DATABASE")
            .map(part -> this + "_" + part);
    var ofPostgres = Stream.of("DATABASE_URL", "PGSSLMODE", "POSTGRES_DB");
    return (this == POSTGRES ? Stream.concat(names, ofPostgres) : names).toList();
  }
}
