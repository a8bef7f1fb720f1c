package network.mandala.kubernetes.tenant;

import java.util.Map;
import java.util.Objects;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.crds.project.Project;
import network.mandala.crds.project.ProjectCondition;
import network.mandala.crds.project.ProjectReason;

/**
 * The payment that a project from the bridge needs before anything runs in it. Such a project gets
 * no welcome credit.
 */
public final class FirstDeposit {
  private FirstDeposit() {}

  /** Whether the project was created with this condition, met or not. */
  public static boolean appliesTo(Project project) {
    return annotations(project).containsKey(ResourceAnnotations.FIRST_DEPOSIT_SATOSHIS);
  }

  /** Whether it has not started yet. One that has started never waits again. */
  public static boolean isAwaited(Project project) {
    return appliesTo(project)
        && !project.isMarkedForDeletion()
        && (project.getStatus() == null
            || project.getStatus().conditions().stream()
                .filter(it -> ProjectCondition.NAMESPACE_READY.word().equals(it.getType()))
                .allMatch(it -> ProjectReason.AWAITING_DEPOSIT.word().equals(it.getReason())));
  }

  /** 1 if the annotation is not an amount. */
  public static long satoshis(Project project) {
    var text = annotations(project).getOrDefault(ResourceAnnotations.FIRST_DEPOSIT_SATOSHIS, "0");
    return text.matches("[0-9]{1,16}") ? Long.parseLong(text) : 1;
  }

  /** Whether it waits without a namespace, and has asked for none. Then it holds no objects. */
  public static boolean isAwaitedEmpty(Project project) {
    return isAwaited(project)
        && !Boolean.TRUE.equals(project.getSpec().bridge().earlyNamespace())
        && (project.getStatus() == null || project.getStatus().namespace() == null);
  }

  /** What its owner is told until then. */
  public static String message(Project project, long balanceSatoshis) {
    return ("The project starts when its balance reaches %d satoshis; it has %d. Pay with"
            + " 'mandala project topup %s', or redeem a voucher.")
        .formatted(satoshis(project), balanceSatoshis, project.getMetadata().getName());
  }

  private static Map<String, String> annotations(Project project) {
    return Objects.requireNonNullElse(project.getMetadata().getAnnotations(), Map.of());
  }
}
