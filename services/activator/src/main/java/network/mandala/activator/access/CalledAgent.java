package network.mandala.activator.access;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import network.mandala.access.AccessApi.Answer;
import network.mandala.access.AccessPolicy;
import network.mandala.proxy.Endpoint;

/** What the access proxy needs of an agent. Only {@link #awaitPod} may block. */
public interface CalledAgent {

  /** No pod came. The caller gets the message. */
  final class NoPod extends Exception {
    public NoPod(String message) {
      super(message);
    }
  }

  String namespace();

  String name();

  /** Empty for some seconds after it was made public, until its route has changed. */
  Optional<AccessPolicy> policy();

  boolean hasSessionAffinity();

  /** The page of an unpaid or blocked project. */
  Optional<Answer> suspension(String acceptHeader);

  /** Wakes it, and keeps it awake until the result is run. */
  Runnable beginActivity();

  /** Those that can take a request at once, without one that may be falling asleep. */
  List<Endpoint> readyPods();

  /** The first pod that accepts a connection, tried in this order. */
  Endpoint awaitPod(UnaryOperator<List<Endpoint>> order) throws NoPod, InterruptedException;
}
