package network.mandala.operator.runner;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import network.mandala.crds.runner.RunnerLabels;
import network.mandala.crds.runner.RunnerSpec;
import network.mandala.operator.image.PullPolicy;
import network.mandala.operator.reconcile.RestrictedSecurityContext;

/**
 * The containers and volumes of a pod that runs vLLM, as its source at 0.36.0 wants them.
 *
 * <p>vLLM's image is not in the installation's registry, so the model cannot be added to it. An
 * init container copies the model out of the runner image that has it.
 *
 * <p>There is no API key: it would leave /invocations and /tokenize open. The network policy guards
 * all routes.
 *
 * <p>An image volume would save the copy, but is only alpha in Kubernetes 1.31.
 */
final class VllmPod {

  private static final String MODELS = "/models";
  private static final String HOME = "/home/vllm";
  private static final String DISK = "ephemeral-storage";

  /** The user vllm of the image, which starts as root unless it is told otherwise. */
  private static final long USER = 2000;

  private static final long GIB = 1L << 30;

  /** Compiled kernels go below HOME. */
  private static final int HOME_GIB = 8;

  private static final int TMP_GIB = 2;

  /** Each queue between workers takes up to 240 MiB, and containers get 64 MiB by default. */
  private static final int SHARED_MEMORY_GIB_PER_GPU = 2;

  private VllmPod() {}

  static void addTo(PodSpecBuilder pod, Observed observed, ModelImageChoice.Image model) {
    var spec = observed.spec();
    var claim = ModelVolume.of(spec.model());
    int sharedGib = SHARED_MEMORY_GIB_PER_GPU * Math.max(1, spec.resources().gpu());
    pod.addToVolumes(
        emptyDir("tmp", null, TMP_GIB + "Gi"),
        emptyDir("home", null, HOME_GIB + "Gi"),
        emptyDir("shm", "Memory", sharedGib + "Gi"));
    if (claim.isPresent()) {
      pod.addToContainers(server(observed, model, claim.get().folder(), 0))
          .addToVolumes(claim.get().volume());
    } else {
      pod.addToInitContainers(copy(spec, model))
          .addToContainers(server(observed, model, MODELS, model.modelBytes()))
          .addToVolumes(emptyDir("model", null, spec.resources().modelStorage()));
    }
  }

  private static Container server(
      Observed observed, ModelImageChoice.Image model, String folder, long copiedBytes) {
    var spec = observed.spec();
    var image = VllmRules.image(spec, observed.settings().inference());
    long copiedGib = Math.ceilDiv(copiedBytes, GIB);
    return RunnerContainer.server(observed, image, model)
        .withCommand("vllm", "serve")
        .withArgs(arguments(spec, folder))
        .withWorkingDir(HOME)
        .withEnv(environment())
        .editResources()
        // The project's default limit is smaller than most models.
        .addToRequests(DISK, new Quantity((copiedGib + 1) + "Gi"))
        .addToLimits(DISK, new Quantity((copiedGib + HOME_GIB + TMP_GIB) + "Gi"))
        .endResources()
        .editSecurityContext()
        .withRunAsUser(USER)
        .withRunAsGroup(0L)
        .endSecurityContext()
        .addToVolumeMounts(
            mount("home", HOME).build(), mount("shm", "/dev/shm").build(), readOnlyModel())
        .build();
  }

  /** The tenant's options come first, because the last of two wins. */
  private static List<String> arguments(RunnerSpec spec, String folder) {
    var words = new ArrayList<>(List.of(folder));
    // The kubelet would replace $(NAME).
    spec.args().forEach(word -> words.add(word.replace("$", "$$")));
    words.addAll(
        List.of(
            "--served-model-name=" + spec.model().id(),
            // Of either IP family; the default is IPv4 only.
            "--host=$(POD_IP)",
            "--port=" + RunnerLabels.PORT,
            "--max-model-len=" + Objects.toString(spec.model().contextWindow(), "auto"),
            "--max-num-seqs=" + spec.limits().maxConcurrent(),
            "--tensor-parallel-size=" + Math.max(1, spec.resources().gpu()),
            // Other formats may be pickles.
            "--load-format=safetensors",
            // By default, SIGTERM aborts running calls.
            "--shutdown-timeout=" + RunnerContainer.drainSeconds(spec),
            "--enable-server-load-tracking",
            "--no-enable-log-requests",
            "--disable-uvicorn-access-log",
            "--disable-fastapi-docs"));
    return words;
  }

  private static List<EnvVar> environment() {
    return List.of(
        new EnvVarBuilder()
            .withName("POD_IP")
            .withNewValueFrom()
            .withNewFieldRef("v1", "status.podIP")
            .endValueFrom()
            .build(),
        // Only the CUDA image has the user in /etc/passwd.
        new EnvVar("HOME", HOME, null),
        new EnvVar("USER", "vllm", null),
        new EnvVar("HF_HUB_OFFLINE", "1", null),
        new EnvVar("VLLM_NO_USAGE_STATS", "1", null),
        // Its workers' sockets have no authentication.
        new EnvVar("VLLM_HOST_IP", "127.0.0.1", null),
        // Longer than callers keep idle connections, so that it closes none under a request.
        new EnvVar("VLLM_HTTP_TIMEOUT_KEEP_ALIVE", "120", null));
  }

  private static Container copy(RunnerSpec spec, ModelImageChoice.Image model) {
    return new ContainerBuilder()
        .withName("model")
        .withImage(model.reference())
        .withImagePullPolicy(PullPolicy.IF_NOT_PRESENT)
        .withCommand("cp", "-R", MODELS + "/.", "/copy")
        .withResources(RunnerContainer.cpuAndMemory(spec.resources()).build())
        .withTerminationMessagePolicy("FallbackToLogsOnError")
        .withSecurityContext(
            RestrictedSecurityContext.container().withReadOnlyRootFilesystem(true).build())
        .withVolumeMounts(mount("model", "/copy").build())
        .build();
  }

  private static VolumeMount readOnlyModel() {
    return mount("model", MODELS).withReadOnly(true).build();
  }

  private static VolumeMountBuilder mount(String volume, String path) {
    return new VolumeMountBuilder().withName(volume).withMountPath(path);
  }

  private static Volume emptyDir(String name, String medium, String size) {
    return new VolumeBuilder()
        .withName(name)
        .withNewEmptyDir()
        .withMedium(medium)
        .withSizeLimit(new Quantity(size))
        .endEmptyDir()
        .build();
  }
}
