package network.mandala.mesh.edge;

import java.util.concurrent.atomic.AtomicInteger;
import network.mandala.mesh.message.Message;
import network.mandala.proxy.Endpoint;

/** An Endpoint, and how many requests the edge has open there. Thread-safe. */
public final class Backend {
  private static final int HTTP_PORT = 80;

  private final Message.Endpoint endpoint;
  private final boolean isDirect;
  private final int weight;
  private final AtomicInteger requests = new AtomicInteger();

  private Backend(Message.Endpoint endpoint, boolean isDirect, int weight) {
    this.endpoint = endpoint;
    this.isDirect = isDirect;
    this.weight = weight;
  }

  /** A process of this mesh. */
  public static Backend direct(Message.Endpoint endpoint) {
    return new Backend(endpoint, true, 1);
  }

  /**
   * Anything else, which may be an edge that passes requests on again.
   *
   * @param weight how many instances serve behind it
   */
  public static Backend indirect(Message.Endpoint endpoint, int weight) {
    return new Backend(endpoint, false, weight);
  }

  public Message.Endpoint endpoint() {
    return endpoint;
  }

  public Endpoint address() {
    var url = endpoint.url();
    return new Endpoint(url.getHost(), url.getPort() < 0 ? HTTP_PORT : url.getPort());
  }

  public boolean isBusy() {
    return requests.get() > 0;
  }

  int weight() {
    return weight;
  }

  boolean isDirect() {
    return isDirect;
  }

  /** Without a slash at its end. */
  String pathPrefix() {
    var path = endpoint.url().getRawPath();
    return path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
  }

  void acquire() {
    requests.incrementAndGet();
  }

  void release() {
    requests.decrementAndGet();
  }
}
