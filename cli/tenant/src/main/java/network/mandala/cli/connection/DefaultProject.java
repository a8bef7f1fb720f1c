package network.mandala.cli.connection;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import network.mandala.tenant.api.BearerToken;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Supplies a project where a command would fail without one: MANDALA_PROJECT, else that of
 * MANDALA_TOKEN, else the one that the current folder was pushed to. An optional {@code --project}
 * is left alone, since its absence has a meaning, such as all projects.
 */
public final class DefaultProject implements IDefaultValueProvider {
  /** The description key of a parameter that defaults to the current folder's agent. */
  public static final String AGENT = "agent-of-folder";

  private final Map<String, String> environment;
  private final FolderLinks links;
  private Optional<FolderLinks.Link> here;

  /** Remembers no folders. */
  public DefaultProject(Map<String, String> environment) {
    this(environment, null);
  }

  public DefaultProject(Map<String, String> environment, FolderLinks links) {
    this.environment = environment;
    this.links = links;
  }

  public static DefaultProject of(CommandSpec command) {
    return command.defaultValueProvider() instanceof DefaultProject defaults
        ? defaults
        : new DefaultProject(Map.of());
  }

  public static Optional<String> find(CommandSpec command) {
    return of(command).name();
  }

  /** Whether {@code --project} or the environment names a project. */
  public static boolean isChosen(CommandSpec command) {
    return command.commandLine().getParseResult().hasMatchedOption("--project")
        || of(command).ofEnvironment().isPresent();
  }

  public Optional<String> ofEnvironment() {
    return Optional.of(environment.getOrDefault("MANDALA_PROJECT", "").strip())
        .filter(name -> !name.isEmpty())
        .or(
            () ->
                BearerToken.parse(environment.getOrDefault("MANDALA_TOKEN", ""))
                    .map(BearerToken::project));
  }

  public Optional<FolderLinks> links() {
    return Optional.ofNullable(links);
  }

  @Override
  public String defaultValue(ArgSpec argument) {
    if (AGENT.equals(argument.descriptionKey()) && !argument.command().name().equals("delete")) {
      return here().map(FolderLinks.Link::agent).orElse(null);
    }
    // The builder has the declared value; option.required() would call this method again.
    return argument instanceof OptionSpec option
            && option.longestName().equals("--project")
            && option.toBuilder().required()
        ? name().orElse(null)
        : null;
  }

  private Optional<String> name() {
    return ofEnvironment().or(() -> here().map(FolderLinks.Link::project));
  }

  /** The last push of the current folder. */
  public Optional<FolderLinks.Link> here() {
    if (here == null) {
      here = links().flatMap(all -> all.find(Path.of("")));
    }
    return here;
  }
}
