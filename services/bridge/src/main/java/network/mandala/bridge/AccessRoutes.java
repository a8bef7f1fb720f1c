package network.mandala.bridge;

import network.mandala.access.AccessApi;
import network.mandala.bridge.access.AccessEndpoints;
import network.mandala.bridge.access.AgentSignIns;
import network.mandala.bridge.access.Members;

/** The routes of the access proxy's port. None of them is served on the public one. */
final class AccessRoutes {
  private AccessRoutes() {}

  static AccessEndpoints create(Members members, AgentSignIns signIns) {
    return new AccessEndpoints()
        .add(AccessApi.IDENTIFY, AccessApi.Identify.class, members::identify)
        .add(AccessApi.BEGIN_SIGN_IN, AccessApi.BeginSignIn.class, signIns::begin)
        .add(AccessApi.FINISH_SIGN_IN, AccessApi.FinishSignIn.class, signIns::finish);
  }
}
