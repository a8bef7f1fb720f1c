package network.mandala.cli.connection;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import network.mandala.terminal.Failure;
import network.mandala.terminal.file.ConfigFile;
import network.mandala.text.ShellWords;

/**
 * Where each folder was last pushed to. It is kept in the user's configuration, so that no source
 * changes.
 */
public record FolderLinks(Path config) {
  /** What gave a folder several copies. */
  public enum Origin {
    MANIFEST,
    PROVIDERS
  }

  /**
   * The agent is null for a manifest with several services. The copies are those at providers that
   * {@code --provider} or a manifest named. The origin is null until there are two, and stays when
   * one is lost.
   */
  public record Link(
      String project,
      String agent,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Copy> copies,
      @JsonInclude(JsonInclude.Include.NON_NULL) Origin origin) {
    /** That of a folder before its first push. */
    public static final Link NONE = new Link(null, null, List.of(), null);

    public Link {
      copies = copies == null ? List.of() : List.copyOf(copies);
      origin = origin == null && copies.size() > 1 ? Origin.PROVIDERS : origin;
    }

    /** A folder that never had a second copy has none, so commands go to the usual target. */
    public List<Copy> followed() {
      return origin == null ? List.of() : copies;
    }
  }

  /** What a folder runs at one bridge. The provider is named as the person named it. */
  public record Copy(String provider, String url, String project, List<String> agents) {
    public Copy {
      Objects.requireNonNull(provider);
      Objects.requireNonNull(url);
      Objects.requireNonNull(project);
      agents = List.copyOf(agents);
    }

    public boolean isAt(String otherUrl, String otherProject) {
      return url.equals(otherUrl) && project.equals(otherProject);
    }

    /** What chooses this copy in a command. */
    public String options() {
      return "--project %s --remote %s".formatted(ShellWords.quote(project), ShellWords.quote(url));
    }
  }

  private record Content(Map<String, Link> folders) {
    Content {
      folders = folders == null ? Map.of() : folders;
    }
  }

  /** A damaged file counts as empty, and the next push replaces it. */
  public Optional<Link> find(Path folder) {
    return Optional.ofNullable(read().get(key(folder)));
  }

  /** Best effort, since a CI job may have no home. Forgets folders that are gone. */
  public void remember(Path folder, Link link) {
    synchronized (FolderLinks.class) {
      var folders = new TreeMap<>(read());
      folders.keySet().removeIf(path -> Files.notExists(Path.of(path)));
      try {
        if (!link.equals(folders.put(key(folder), link))) {
          file().replace(new Content(folders));
        }
      } catch (Failure _) {
        // Later commands then ask for --project.
      }
    }
  }

  /** Forgets copies in all folders, and returns the folders that had any of them. */
  public List<String> forget(Predicate<Copy> isGone) {
    return replace(isGone, _ -> List.of());
  }

  /** Folders that push only agents of the first copy to its place get the second place instead. */
  public void move(Copy from, Copy to) {
    replace(
        copy -> copy.isAt(from.url, from.project) && from.agents.containsAll(copy.agents),
        copy -> List.of(new Copy(to.provider, to.url, to.project, copy.agents)));
  }

  /** Forgets copies, and puts others in their place. */
  private List<String> replace(Predicate<Copy> isGone, Function<Copy, List<Copy>> successors) {
    synchronized (FolderLinks.class) {
      var before = read();
      var folders = new TreeMap<>(before);
      folders.replaceAll(
          (_, link) ->
              new Link(
                  link.project,
                  link.agent,
                  link.copies.stream()
                      .flatMap(
                          it -> isGone.test(it) ? successors.apply(it).stream() : Stream.of(it))
                      .toList(),
                  link.origin));
      var changed =
          folders.keySet().stream().filter(it -> !folders.get(it).equals(before.get(it))).toList();
      if (!changed.isEmpty()) {
        file().replace(new Content(folders));
      }
      return changed;
    }
  }

  private Map<String, Link> read() {
    try {
      return file().read().folders();
    } catch (Failure _) {
      return Map.of();
    }
  }

  private ConfigFile<Content> file() {
    return new ConfigFile<>(
        config.resolve("folders.json"), Content.class, new Content(null), "remove it");
  }

  private static String key(Path folder) {
    return folder.toAbsolutePath().normalize().toString();
  }
}
