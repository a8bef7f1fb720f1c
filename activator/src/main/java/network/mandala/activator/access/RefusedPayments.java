package network.mandala.activator.access;

import io.vertx.core.Future;
import java.time.Clock;
import network.mandala.access.AccessApi.Credit;
import network.mandala.proxy.ConnectionShares;

/** Hands the payment of a refused request to the bridge, because its coins are spent already. */
final class RefusedPayments {
  /** Of 16 KiB. One client network gets half. */
  private static final int BLOCKS = 256;

  private final Bridge bridge;
  private final ConnectionShares memory = new ConnectionShares(BLOCKS);

  /** Its own, and by client alone: the limits of a project may be why the request was refused. */
  private final CheckLimits limits;

  RefusedPayments(Bridge bridge, Clock clock) {
    this.bridge = bridge;
    limits = new CheckLimits(clock);
  }

  /** Never fails. */
  Future<Void> credit(IncomingCall call) {
    var message =
        new Credit(
            call.head().header("x-bsv-auth-identity-key"), call.head().header("x-bsv-payment"));
    if (message.identityKey().isEmpty() || message.payment().isEmpty()) {
      return Future.succeededFuture();
    }
    var network = call.clientNetwork();
    var buffered = new Buffered(() -> memory.take(network));
    Future<?> credited =
        buffered.reserve(call.headerBytes())
            ? limits.anonymous(network, network, () -> bridge.credit(message))
            : Future.succeededFuture();
    return credited.andThen(_ -> buffered.close()).<Void>mapEmpty().otherwiseEmpty();
  }
}
