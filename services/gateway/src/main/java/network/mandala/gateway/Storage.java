package network.mandala.gateway;

import java.time.Instant;
import java.util.function.Function;
import java.util.function.Supplier;
import network.mandala.gateway.charging.PaidCalls;
import network.mandala.gateway.http.Reply;
import network.mandala.gateway.http.Request;
import network.mandala.gateway.infer.Access;
import network.mandala.gateway.metering.Metering;
import network.mandala.gateway.pool.Pools;
import network.mandala.gateway.request.Nonces;
import network.mandala.gateway.telemetry.GatewayMetrics;
import network.mandala.inference.Rates;

/** Where a gateway keeps its state, with the routes that need a particular store. */
public interface Storage extends AutoCloseable {
  Nonces nonces();

  Metering metering();

  Rates prices(String model);

  /** Which routers may call now. */
  Access access();

  /** Serves /v1, whose API keys are stored. */
  Function<Request, Reply> openAi(Pools pools, PaidCalls calls, GatewayMetrics metrics);

  /** Serves /admin, whose changes are stored. */
  Function<Request, Reply> admin(Supplier<String> status);

  void expireHolds(Instant now);

  @Override
  void close();
}
