package network.mandala.operator.reconcile;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import network.mandala.kubernetes.LostNodes;

/** Simplifies the scheduler's message about an unschedulable pod. */
public final class SchedulerMessage {
  /** The part about preemption does not help a tenant. */
  private static final Pattern PREEMPTION =
      Pattern.compile("\\s*(no new claims to deallocate, )?preemption: .*", Pattern.DOTALL);

  private static final Pattern PREFIX = Pattern.compile("0/[0-9]+ nodes are available: ");
  private static final Pattern SHORT = Pattern.compile("[0-9]+ Insufficient (cpu|memory)");

  static final String STRANDED_VOLUME =
      "The volume is on a node that is down, drained or removed. The pod starts when that node is back. If this lasts, tell the provider.";

  private SchedulerMessage() {}

  /** Empty unless the pod is unschedulable. */
  public static Optional<String> of(Pod pod) {
    if (pod.getStatus() == null) {
      return Optional.empty();
    }
    return pod.getStatus().getConditions().stream()
        .filter(c -> "PodScheduled".equals(c.getType()) && "False".equals(c.getStatus()))
        // Other reasons, such as a scheduling gate, mean that no attempt was made.
        .filter(c -> c.getReason() == null || "Unschedulable".equals(c.getReason()))
        .findFirst()
        .map(c -> explain(c.getMessage() == null ? "" : c.getMessage()));
  }

  /** Shortens a plain lack of CPU or memory, and keeps any other message. */
  static String explain(String message) {
    if (LostNodes.strandsVolume(message)) {
      return STRANDED_VOLUME;
    }
    var why = PREEMPTION.matcher(Conditions.sentence(message)).replaceFirst("");
    var prefix = PREFIX.matcher(why);
    if (!prefix.lookingAt()) {
      return why;
    }
    var missing = new LinkedHashSet<String>();
    for (String part : why.substring(prefix.end()).replaceFirst("\\.$", "").split(", ")) {
      var found = SHORT.matcher(part);
      if (!found.matches()) {
        return why;
      }
      missing.add(found.group(1).equals("cpu") ? "CPU" : "memory");
    }
    return "Not enough "
        + missing.stream().sorted().collect(Collectors.joining(" and "))
        + " is free at the moment.";
  }
}
