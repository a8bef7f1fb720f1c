package network.mandala.mesh.fabric;

import java.net.InetAddress;
import java.util.List;
import java.util.Set;
import network.mandala.mesh.agent.AppStatus;
import network.mandala.mesh.agent.OtherMachines;
import network.mandala.mesh.edge.Backend;
import network.mandala.mesh.message.Issued;

/** The other machines of a mesh. The default methods are those of a mesh that has none. */
public interface Fabric extends OtherMachines, AutoCloseable {
  Fabric ALONE = new Fabric() {};

  /** Their Plans and Budgets. */
  default List<Issued> messages() {
    return List.of();
  }

  default List<Backend> backends() {
    return List.of();
  }

  default List<Peer> peers() {
    return List.of();
  }

  default Set<InetAddress> addresses() {
    return Set.of();
  }

  /**
   * Copies files in the background, so that this machine can take over an app that it does not run.
   */
  default void prefetchFiles(Set<String> digests) {}

  /** Tells them, if anything has changed or it is time. */
  default void announce(List<Issued> ownMessages, List<AppStatus> apps, Peer.Kind ownKind) {}

  /** Tells them that nothing serves here any longer. */
  default void leave() throws InterruptedException {}

  @Override
  default void close() {}
}
