package network.mandala.tenant.service.folder;

import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;

/** The name of an agent where a person gives none. */
public final class AgentName {
  private static final int LONGEST = 40;

  private AgentName() {}

  /** That of its folder, as a host name has it; empty where nothing is left of it. */
  public static Optional<String> ofFolder(Path folder) {
    var last = folder.toAbsolutePath().normalize().getFileName();
    var name = last == null ? "" : last.toString().toLowerCase(Locale.ROOT);
    name = name.replaceAll("[^a-z0-9]+", "-").replaceFirst("^[-0-9]+", "");
    name = name.substring(0, Math.min(LONGEST, name.length())).replaceFirst("-$", "");
    return Optional.of(name).filter(word -> !word.isEmpty());
  }
}
