package network.mandala.source.detect;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mandala.source.SourceFiles;
import network.mandala.source.SourcePaths;
import network.mandala.source.detect.compose.model.ComposePaths;

/** Finds Compose files and Dockerfiles by their names. */
public final class ComposeSearch {
  /** In the order in which Compose looks for them, at the top and then in docker/. */
  private static final String[] USUAL = {
    "compose.yaml",
    "compose.yml",
    "docker-compose.yaml",
    "docker-compose.yml",
    "docker/compose.yaml",
    "docker/compose.yml",
    "docker/docker-compose.yaml",
    "docker/docker-compose.yml"
  };

  private static final int MOST = 8;
  private static final Pattern COMPOSE =
      Pattern.compile(
          "([\\w.-]+/){0,3}(docker-)?compose([.-](prod|production|example|sample|template|dist))?\\.ya?ml(\\.(example|sample|template|dist))?");
  private static final String DEPLOYMENT =
      "(?i:\\.?docker|(docker-)?compose|deploy(ments?)?|install|(self-?)?host(ing|ed)?|prod(uction)?)";
  private static final Pattern VARIANT =
      Pattern.compile(
          "(" + DEPLOYMENT + "/([\\w.-]+/){0,2})?(docker-)?compose[._-][\\w.-]+\\.ya?ml");
  private static final Pattern SAMPLE =
      Pattern.compile("([\\w.-]+/){0,2}(docker-)?compose/[\\w.-]+\\.ya?ml");
  private static final Pattern DOCKERFILE =
      Pattern.compile(
          "(?i)([\\w-]+\\.)?(Dockerfile|Containerfile)([.-](?!j2|dockerignore)[\\w-]+)?");
  private static final Pattern ANY_DOCKERFILE =
      Pattern.compile("(?!docs?/)([\\w-]+/){1,3}[Dd]ockerfile([._-]\\w+)?");
  private static final Pattern NOT_FOR_RUNNING =
      Pattern.compile(
          "(?i)(^|[/._-])(dev|devcontainer|develop(ment)?|local|tests?|testing|e2e|ci|playwright|benchmarks?|fixtures|gitpod|github|base|vendor|third_party)([/._-]|$)|(^|/)\\.?(examples?|samples?|templates?)/");

  private ComposeSearch() {}

  public static Optional<String> usual(Source source) {
    return source.find(USUAL);
  }

  /** Those that are not among the usual ones, the nearest to the top first. */
  public static List<String> otherFiles(Source source) {
    return source.ownFiles().paths().stream()
        .filter(path -> path.contains("compose") && COMPOSE.matcher(path).matches())
        .filter(path -> !List.of(USUAL).contains(path) && !NOT_FOR_RUNNING.matcher(path).find())
        .sorted(
            Comparator.comparingInt((String path) -> path.split("/").length)
                .thenComparing(path -> !path.contains("prod")))
        .limit(MOST)
        .map(path -> source.resolve(path))
        .toList();
  }

  /** Those with any name in a folder such as contrib/compose. They are the last choice. */
  public static List<String> samples(Source source) {
    return source.ownFiles().paths().stream()
        .filter(path -> SAMPLE.matcher(path).matches() && !NOT_FOR_RUNNING.matcher(path).find())
        .sorted()
        .limit(MOST)
        .map(path -> source.resolve(path))
        .toList();
  }

  /** Those at the top, beside a Compose file or in a folder for them, the likeliest first. */
  public static List<String> dockerfiles(Source source, String besideCompose) {
    var usual = inUsualFolders(source, besideCompose);
    return usual.isEmpty() && source.hasThirdRules() ? onlyServer(source) : usual;
  }

  /**
   * Finds the one Dockerfile anywhere that exposes a port, unless it builds only its own folder.
   */
  private static List<String> onlyServer(Source source) {
    var files = source.ownFiles();
    var serving =
        files.paths().stream()
            .filter(
                path ->
                    path.contains("ockerfile")
                        && ANY_DOCKERFILE.matcher(path).matches()
                        && !NOT_FOR_RUNNING.matcher(path).find())
            .limit(MOST)
            .filter(path -> !DockerfileFacts.read(files, path).image().ports().isEmpty())
            .toList();
    return serving.stream()
        .filter(_ -> serving.size() == 1)
        .filter(
            path ->
                DockerfileFacts.read(files, path).mentions(ComposePaths.folderOf(path) + "/")
                    || path.contains("docker/"))
        .map(path -> source.resolve(path))
        .toList();
  }

  private static List<String> inUsualFolders(Source source, String besideCompose) {
    var top = source.folder();
    return Stream.concat(
            Stream.of(besideCompose),
            Stream.concat(
                    Stream.of("", "docker", "Docker", ".docker", "deploy"),
                    Stream.of("deployment", "build", "scripts", "docker/prod", "docker/production")
                        .filter(_ -> source.hasThirdRules()))
                .map(folder -> SourcePaths.resolve(top, folder)))
        .distinct()
        .flatMap(
            folder ->
                source
                    .files()
                    .in(folder)
                    .atTop()
                    .filter(
                        name ->
                            DOCKERFILE.matcher(name).matches()
                                && !NOT_FOR_RUNNING.matcher(name).find())
                    .map(name -> SourcePaths.resolve(folder, name)))
        .sorted(
            Comparator.comparing((String path) -> !path.matches("(.*/)?(Docker|Container)file"))
                .thenComparing(path -> !path.matches("(?i).*(prod|release|default|latest)[^/]*")))
        .limit(MOST)
        .toList();
  }

  /** A Dockerfile in a folder mostly copies from the top, unless what it copies lies beside it. */
  public static String contextOf(Source source, String dockerfile) {
    var files = source.files();
    var top = source.folder();
    var own = ComposePaths.folderOf(dockerfile);
    return CopiedSource.read(files, dockerfile).paths().stream()
            .anyMatch(
                path -> !path.isEmpty() && exists(files, own, path) && !exists(files, top, path))
        ? own
        : top;
  }

  private static boolean exists(SourceFiles files, String folder, String path) {
    var whole = SourcePaths.resolve(folder, path);
    return files.has(whole) || files.hasFolder(whole);
  }

  /**
   * Returns the variants, such as docker/compose.postgres.yml, at the top and in folders for
   * deployment.
   */
  public static List<String> variants(Source source) {
    return source.ownFiles().paths().stream()
        .filter(
            path ->
                VARIANT.matcher(path).matches()
                    && !COMPOSE.matcher(path).matches()
                    && !NOT_FOR_RUNNING.matcher(path).find()
                    && !path.contains("override"))
        .sorted(Comparator.comparingInt(String::length))
        .limit(MOST)
        .map(path -> source.resolve(path))
        .toList();
  }

  public static boolean isForDeployment(Source source, String path) {
    return path.matches(Pattern.quote(source.folder()) + "/?" + DEPLOYMENT + "/.*");
  }
}
