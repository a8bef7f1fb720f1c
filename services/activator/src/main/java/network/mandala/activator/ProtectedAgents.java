package network.mandala.activator;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import network.mandala.access.AccessApi.Answer;
import network.mandala.access.AccessPolicy;
import network.mandala.activator.access.AgentDirectory;
import network.mandala.activator.access.CalledAgent;
import network.mandala.proxy.Endpoint;
import network.mandala.proxy.HttpHead;

/** Gives the access proxy the activator's agents, with the same waking and the same pages. */
final class ProtectedAgents implements AgentDirectory {
  private final Function<String, Optional<ScaledToZeroAgent>> byHost;
  private final BiFunction<InetAddress, String, Optional<InternalCalls.Call>> bySource;
  private final Upstream upstream;
  private final Activity activity;
  private final ColdStartQueue waiting;

  ProtectedAgents(
      Function<String, Optional<ScaledToZeroAgent>> byHost,
      BiFunction<InetAddress, String, Optional<InternalCalls.Call>> bySource,
      Upstream upstream,
      Activity activity,
      ColdStartQueue waiting) {
    this.byHost = byHost;
    this.bySource = bySource;
    this.upstream = upstream;
    this.activity = activity;
    this.waiting = waiting;
  }

  @Override
  public Optional<CalledAgent> find(String host) {
    return byHost.apply(host).map(Called::new);
  }

  @Override
  public Optional<InternalCall> resolve(InetAddress source, String hostHeader) {
    return bySource
        .apply(source, hostHeader)
        .map(call -> new InternalCall(new Called(call.agent()), call.caller()));
  }

  private final class Called implements CalledAgent {
    private final ScaledToZeroAgent agent;

    Called(ScaledToZeroAgent agent) {
      this.agent = agent;
    }

    @Override
    public String namespace() {
      return agent.namespace();
    }

    @Override
    public String name() {
      return agent.name();
    }

    @Override
    public Optional<AccessPolicy> policy() {
      return Optional.ofNullable(agent.access());
    }

    @Override
    public boolean hasSessionAffinity() {
      return agent.sessionAffinity();
    }

    @Override
    public Optional<Answer> suspension(String acceptHeader) {
      if (agent.blocked()) {
        var text = (Exchange.BLOCKED + "\n").getBytes(StandardCharsets.UTF_8);
        return Optional.of(
            new Answer(403, Map.of("content-type", "text/plain; charset=utf-8"), text));
      }
      return Optional.ofNullable(agent.unpaid()).map(unpaid -> page(acceptHeader, unpaid));
    }

    @Override
    public Runnable beginActivity() {
      return activity.begin(agent)::close;
    }

    @Override
    public List<Endpoint> readyPods() {
      return upstream.mayBeFallingAsleep(agent) ? List.of() : upstream.readyPods(agent);
    }

    /** The queue's connection only shows that the pod listens. The proxy opens its own. */
    @Override
    public Endpoint awaitPod(UnaryOperator<List<Endpoint>> order)
        throws NoPod, InterruptedException {
      try {
        var connection = waiting.connect(agent, order);
        connection.socket().close();
        return connection.pod();
      } catch (ColdStartQueue.Unavailable e) {
        throw new NoPod(e.getMessage());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private static Answer page(String acceptHeader, Unpaid unpaid) {
    var accept = List.of(new HttpHead.Field("Accept", acceptHeader));
    var page = PaymentPage.answer(new HttpHead("GET / HTTP/1.1", accept, new byte[0]), unpaid);
    try {
      var head = HttpHead.read(page, InputStream.nullInputStream()).orElseThrow().endToEnd();
      var headers = new HashMap<String, String>();
      head.fields().forEach(it -> headers.put(it.name().toLowerCase(Locale.ROOT), it.value()));
      return new Answer(head.status(), headers, head.rest());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
