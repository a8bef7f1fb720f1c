package network.mandala.mesh;

import java.util.List;
import network.mandala.terminal.CommandProvider;

/** Adds {@code mandala mesh}. */
public final class MeshCommands implements CommandProvider {
  @Override
  public List<Class<?>> commands() {
    return List.of(MeshCommand.class);
  }
}
