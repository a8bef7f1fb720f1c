package network.mandala.images;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import network.mandala.images.training.ActivatorTraining;
import network.mandala.images.training.BuilderTraining;
import network.mandala.images.training.LedgerlessTraining;
import network.mandala.images.training.MarketTraining;
import network.mandala.images.training.OperatorTraining;
import network.mandala.images.training.RunnerTraining;
import network.mandala.images.training.Training;
import network.mandala.images.training.UsageTraining;

/** The images of our own processes: what runs in each, and how it is trained. */
enum OwnImage {
  OPERATOR("network.mandala.operator.Main", JvmFlags.RECONCILING, OperatorTraining::new),
  BUILDER("network.mandala.builder.Main", JvmFlags.WAITING, BuilderTraining::new),
  ACTIVATOR("network.mandala.activator.Main", JvmFlags.PROXYING, ActivatorTraining::new),
  BILLING("network.mandala.billing.Main", JvmFlags.WAITING, LedgerlessTraining::billing),
  BRIDGE("network.mandala.bridge.Main", JvmFlags.SERVING, LedgerlessTraining::bridge),
  GATEWAY("network.mandala.gateway.Main", JvmFlags.SERVING, LedgerlessTraining::gateway),
  MARKET("network.mandala.market.Main", JvmFlags.WAITING, MarketTraining::new),
  BACKUP("network.mandala.admin.backup.BackupJob", JvmFlags.WAITING, _ -> new UsageTraining()),
  RUNNER("network.mandala.runner.Main", JvmFlags.BESIDE_A_MODEL, _ -> new RunnerTraining()),
  RUNNER_GPU("network.mandala.runner.Main", JvmFlags.BESIDE_A_MODEL, _ -> new RunnerTraining()),
  RUNNER_CUDA("network.mandala.runner.Main", JvmFlags.BESIDE_A_MODEL, _ -> new RunnerTraining());

  private final String mainClass;
  private final List<String> jvmFlags;
  private final TrainingFactory training;

  OwnImage(String mainClass, List<String> jvmFlags, TrainingFactory training) {
    this.mainClass = mainClass;
    this.jvmFlags = jvmFlags;
    this.training = training;
  }

  private interface TrainingFactory {
    /**
     * @param folder a new one, for what the process finds in its pod
     */
    Training create(Path folder) throws IOException;
  }

  static OwnImage named(String name) {
    return Arrays.stream(values())
        .filter(image -> image.imageName().equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("there is no image " + name));
  }

  String imageName() {
    return name().toLowerCase(java.util.Locale.ROOT).replace('_', '-');
  }

  Program program(List<Path> jars) {
    return new Program(imageName(), mainClass, jvmFlags, jars);
  }

  Training training(Path folder) throws IOException {
    return training.create(folder);
  }

  /**
   * What NVIDIA's container toolkit mounts of its driver. Which GPUs, only the cluster says: an
   * image that asked for all would get those of others.
   */
  Map<String, String> environment() {
    return switch (this) {
      // GKE mounts the driver there, and tells the loader nothing. CUDA's images name it
      // themselves.
      case RUNNER_GPU ->
          Map.of(
              "NVIDIA_DRIVER_CAPABILITIES",
              "compute,graphics,utility",
              "LD_LIBRARY_PATH",
              "/usr/local/nvidia/lib64");
      // NVIDIA's base images ask for all GPUs of the node.
      case RUNNER_CUDA ->
          Map.of("NVIDIA_DRIVER_CAPABILITIES", "compute,utility", "NVIDIA_VISIBLE_DEVICES", "void");
      default -> Map.of();
    };
  }
}
