package network.mandala.mesh.fabric;

import java.net.InetAddress;
import java.util.List;
import java.util.Set;
import network.mandala.mesh.agent.AppStatus;
import network.mandala.mesh.agent.Share;
import network.mandala.mesh.message.Desired;
import network.mandala.mesh.message.Issued;
import network.mandala.mesh.message.Message;

/** The other machines of a mesh. The default methods are those of a mesh that has none. */
public interface Fabric extends AutoCloseable {
  Fabric ALONE = new Fabric() {};

  /** Their Plans and Budgets. */
  default List<Issued> messages() {
    return List.of();
  }

  default List<Message.Endpoint> endpoints() {
    return List.of();
  }

  default Set<InetAddress> addresses() {
    return Set.of();
  }

  default Share share(Desired.App app) {
    return new Share(app.instances(), true);
  }

  /** Tells them, if anything has changed or it is time. */
  default void announce(List<Issued> ownMessages, List<AppStatus> apps) {}

  /** Tells them that nothing serves here any longer. */
  default void leave() throws InterruptedException {}

  /** Puts a bundle into the repository, if one of them has it. Thread-safe. */
  default void fetch(String digest) {}

  @Override
  default void close() {}
}
