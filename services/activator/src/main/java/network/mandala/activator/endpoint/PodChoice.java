package network.mandala.activator.endpoint;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import network.mandala.proxy.Endpoint;
import network.mandala.proxy.HttpHead;

/** Which pod of an agent gets a request. */
public interface PodChoice {

  /** The request to send to the pod. */
  HttpHead request();

  /** The pods in the order in which they are tried. */
  List<Endpoint> order(List<Endpoint> pods);

  /** The answer of a pod as the client gets it. */
  HttpHead answer(HttpHead answer, Endpoint pod);

  /** Picks a random pod. */
  record Any(HttpHead request) implements PodChoice {
    @Override
    public List<Endpoint> order(List<Endpoint> pods) {
      var order = new ArrayList<>(pods);
      Collections.shuffle(order);
      return order;
    }

    @Override
    public HttpHead answer(HttpHead answer, Endpoint pod) {
      return answer;
    }
  }
}
