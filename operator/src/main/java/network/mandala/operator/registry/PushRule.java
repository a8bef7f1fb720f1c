package network.mandala.operator.registry;

import java.util.List;
import java.util.Optional;

/** Decides whether a project may push now, beside what its credential allows. */
@FunctionalInterface
public interface PushRule {
  /** Why it may not, for the one who pushes; empty if it may. */
  Optional<String> refusal(String project, List<String> repositories);
}
