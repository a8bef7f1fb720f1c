package network.mandala.peer;

import java.util.List;
import network.mandala.terminal.CommandProvider;

/** Adds {@code mandala node}. */
public final class PeerCommands implements CommandProvider {
  @Override
  public List<Class<?>> commands() {
    return List.of(NodeCommand.class);
  }
}
