package network.mandala.activator;

import java.net.InetAddress;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import network.mandala.activator.access.AgentDirectory.UnknownCaller;
import network.mandala.activator.caller.Caller;
import network.mandala.crds.agent.AgentActivity;

/**
 * Finds out who calls whom within a project. The source address decides the project, since every
 * project may have an agent of the same name. Thread-safe.
 */
public final class InternalCalls {
  private static final Duration FOR_A_NEW_POD = Duration.ofSeconds(5);
  private static final Pattern HOST =
      Pattern.compile("([a-z0-9._-]{1,253}?|\\[[0-9a-f:.]{2,45}])\\.?(?::([0-9]{1,5}))?");
  private static final Pattern IPV4 = Pattern.compile("[0-9]+(\\.[0-9]+){3}");

  private final SleepingAgentCache agents;
  private final Duration forLoading;
  private final Duration forANewPod;

  /**
   * A call that is free, whatever the agent's access and price.
   *
   * @param caller for the header Mandala-Caller: agent:NAME, spore:NAME or runner:NAME
   * @param port of the Host header, or 80. Never connect to it: only port 80 and the agent's first
   *     port lead here, and both mean the port of {@link Upstream#readyPods}.
   */
  public record Call(ScaledToZeroAgent agent, String caller, int port) {}

  /**
   * The cache starts and closes all that this needs.
   *
   * @param forLoading how long a call waits for the first list of pods
   */
  public InternalCalls(SleepingAgentCache agents, Duration forLoading) {
    this(agents, forLoading, FOR_A_NEW_POD);
  }

  InternalCalls(SleepingAgentCache agents, Duration forLoading, Duration forANewPod) {
    this.agents = agents;
    this.forLoading = forLoading;
    this.forANewPod = forANewPod;
  }

  /**
   * Blocks while the source is unknown, so keep it off an event loop.
   *
   * @param source the peer of the connection, never the value of a header
   * @param hostHeader as it was sent; may be null
   * @return empty if the source may not call, or the host is no agent of its project
   * @throws UnknownCaller if the source is still unknown after the wait
   */
  public Optional<Call> resolve(InetAddress source, String hostHeader) {
    var host = HOST.matcher(hostHeader == null ? "" : hostHeader.toLowerCase(Locale.ROOT));
    if (!host.matches()) {
      return Optional.empty();
    }
    int port = host.group(2) == null ? AgentActivity.SERVICE_PORT : Integer.parseInt(host.group(2));
    var caller = callerAt(source);
    if (caller.name() == null) {
      return Optional.empty();
    }
    return nameOf(host.group(1), caller)
        .flatMap(name -> agents.find(caller.namespace(), name))
        .map(agent -> new Call(agent, caller.name(), port));
  }

  private Caller callerAt(InetAddress source) {
    try {
      agents.callers().awaitSynced(forLoading);
      return agents.callers().find(source, forANewPod).orElseThrow(UnknownCaller::new);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UnknownCaller();
    }
  }

  /** In the order of the caller's resolver: its hosts file, then DNS. */
  private Optional<String> nameOf(String host, Caller caller) {
    var address = caller.aliases().getOrDefault(host, host);
    if (address.contains(":") || IPV4.matcher(address).matches()) {
      return agents.callers().findService(caller.namespace(), address);
    }
    var labels = host.split("\\.", 4);
    return (labels.length < 2 || labels[1].equals(caller.namespace()))
            && (labels.length < 3 || labels[2].equals("svc"))
        ? Optional.of(labels[0])
        : Optional.empty();
  }
}
