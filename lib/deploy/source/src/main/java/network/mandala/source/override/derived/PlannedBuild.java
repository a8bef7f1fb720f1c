package network.mandala.source.override.derived;

import java.util.List;
import network.mandala.plan.Notice;
import network.mandala.plan.Process;
import network.mandala.source.detect.ServiceFacts;

/**
 * A service with its build plan.
 *
 * @param others the further processes of its program
 */
record PlannedBuild(ServiceFacts service, List<Process> others, List<Notice> notices) {
  PlannedBuild {
    others = List.copyOf(others);
    notices = List.copyOf(notices);
  }
}
