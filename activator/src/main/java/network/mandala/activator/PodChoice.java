package network.mandala.activator;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import network.mandala.activator.endpoint.Endpoint;
import network.mandala.activator.http.Head;

/** Which pod of an agent gets a request. */
interface PodChoice {

  static PodChoice of(SleepyAgent agent, Head request) {
    return agent.sessionAffinity() ? Session.of(request) : new Any(request);
  }

  /** As the pod gets it. */
  Head request();

  /** The pods in the order in which they are tried. */
  List<Endpoint> order(List<Endpoint> pods);

  /** The answer of a pod as the visitor gets it. */
  Head answer(Head answer, Endpoint pod);

  /** By chance. */
  record Any(Head request) implements PodChoice {
    @Override
    public List<Endpoint> order(List<Endpoint> pods) {
      var order = new ArrayList<>(pods);
      Collections.shuffle(order);
      return order;
    }

    @Override
    public Head answer(Head answer, Endpoint pod) {
      return answer;
    }
  }
}
