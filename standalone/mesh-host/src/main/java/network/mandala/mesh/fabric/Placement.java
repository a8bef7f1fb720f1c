package network.mandala.mesh.fabric;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Map;
import network.mandala.identity.Sha256;
import network.mandala.mesh.agent.Share;

/** Divides an app's instances evenly. Each machine computes the same division by itself. */
final class Placement {
  private Placement() {}

  /**
   * @param others the machines that take a share, and how many instances serve on each
   */
  static Share share(String app, int instances, String self, Map<String, Integer> others) {
    var machines = new ArrayList<>(others.keySet());
    machines.add(self);
    // Another order for each app, so that the remainders do not all go to one machine.
    machines.sort(Comparator.comparing(machine -> rank(app, machine), Arrays::compare));
    int own = 0;
    boolean othersServe = true;
    for (int i = 0; i < machines.size(); i++) {
      int share = instances / machines.size() + (i < instances % machines.size() ? 1 : 0);
      if (machines.get(i).equals(self)) {
        own = share;
      } else {
        othersServe &= others.get(machines.get(i)) >= share;
      }
    }
    return new Share(own, othersServe);
  }

  private static byte[] rank(String app, String machine) {
    return Sha256.running().digest((app + " " + machine).getBytes(StandardCharsets.UTF_8));
  }
}
