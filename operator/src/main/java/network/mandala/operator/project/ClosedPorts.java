package network.mandala.operator.project;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPortBuilder;
import java.util.ArrayList;
import java.util.List;
import network.mandala.crds.project.Mail;

/** Closes single TCP ports. A NetworkPolicy can only allow, so it lists all others. */
final class ClosedPorts {
  private static final List<Integer> MAIL = List.of(25, 465, 587);
  private static final int LAST = 65_535;

  private ClosedPorts() {}

  /** The ports of the rule for the internet; empty allows all. */
  static List<NetworkPolicyPort> allowed(Mail mail) {
    return mail == Mail.OPEN ? List.of() : allBut(MAIL);
  }

  /**
   * @param closedPorts ascending
   */
  static List<NetworkPolicyPort> allBut(List<Integer> closedPorts) {
    var ports = new ArrayList<NetworkPolicyPort>();
    int first = 1;
    for (int closed : closedPorts) {
      ports.add(tcp(first, closed - 1));
      first = closed + 1;
    }
    ports.add(tcp(first, LAST));
    ports.add(new NetworkPolicyPortBuilder().withProtocol("UDP").build());
    return ports;
  }

  private static NetworkPolicyPort tcp(int first, int last) {
    return new NetworkPolicyPortBuilder()
        .withProtocol("TCP")
        .withPort(new IntOrString(first))
        .withEndPort(last)
        .build();
  }
}
