package network.mandala.operator.reconcile;

import io.fabric8.kubernetes.api.model.Lifecycle;
import io.fabric8.kubernetes.api.model.LifecycleBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Puts services/init into a tenant's container, so that the stop signal reaches the program behind
 * shells and launchers. {@link NetworkWait} copies it into the volume.
 *
 * <p>It is also a preStop hook, because the operator asks no other registry, and so cannot put
 * anything in front of a ready-made image's entry point. The hook can neither reap nor learn the
 * image's {@code STOPSIGNAL}. Language builds still start a single command with {@code exec},
 * because a deleted agent's hook is cut short.
 */
public final class ProgramInit {
  private static final String VOLUME = "mandala-init";
  private static final String FOLDER = "/.mandala";

  /** The builder gives a Dockerfile's entry point this path too. */
  public static final String PROGRAM = FOLDER + "/init";

  private static final Pattern SHELL = Pattern.compile("(.*/)?(a|ba|da)?sh");

  private ProgramInit() {}

  public static Volume volume() {
    return new VolumeBuilder()
        .withName(VOLUME)
        .withNewEmptyDir()
        .withSizeLimit(Quantity.parse("16Mi"))
        .endEmptyDir()
        .build();
  }

  public static VolumeMount mount() {
    return new VolumeMountBuilder(writableMount()).withReadOnly(true).build();
  }

  static VolumeMount writableMount() {
    return new VolumeMountBuilder().withName(VOLUME).withMountPath(FOLDER).build();
  }

  static boolean isIn(PodSpec pod) {
    return pod.getVolumes().stream().anyMatch(volume -> VOLUME.equals(volume.getName()));
  }

  /** An empty command stays so, because it stands for the image's entry point. */
  public static List<String> command(List<String> command) {
    return command.isEmpty() ? command : join(List.of(PROGRAM, "run"), command);
  }

  /**
   * Reaches into a script for a shell that is given to the image's unknown entry point. The first
   * two words stay, because some entry points tell a shell from their own subcommands by them.
   */
  public static List<String> args(List<String> command, List<String> args) {
    boolean isScript =
        command.isEmpty()
            && args.size() > 2
            && SHELL.matcher(args.getFirst()).matches()
            && args.get(1).equals("-c");
    return isScript
        ? join(List.of(args.getFirst(), "-c", "exec \"$0\" run \"$@\"", PROGRAM), args)
        : args;
  }

  /**
   * Works also where the init stands in front of nothing.
   *
   * @param drainSeconds the delay before the signal
   * @param stopSignal null: that of the image
   */
  public static Lifecycle preStop(long drainSeconds, String stopSignal) {
    var command = List.of(PROGRAM, "stop", String.valueOf(drainSeconds));
    return new LifecycleBuilder()
        .withNewPreStop()
        .withNewExec()
        .withCommand(join(command, Stream.ofNullable(stopSignal).toList()))
        .endExec()
        .endPreStop()
        .build();
  }

  private static List<String> join(List<String> first, List<String> then) {
    return Stream.concat(first.stream(), then.stream()).toList();
  }
}
