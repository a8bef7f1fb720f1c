package network.mandala.operator.jobpod;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import java.util.List;
import java.util.TreeMap;
import network.mandala.crds.job.InferenceJob;
import network.mandala.crds.job.Program;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.project.Namespaces;
import network.mandala.crds.reference.SecretKey;
import network.mandala.operator.image.PullPolicy;
import network.mandala.operator.project.ProjectNames;
import network.mandala.operator.reconcile.ContainerResources;
import network.mandala.operator.reconcile.GpuPod;
import network.mandala.operator.reconcile.Labels;
import network.mandala.operator.reconcile.RestrictedSecurityContext;

/**
 * The Job that runs a program once, without egress. A second container serves the output file to
 * the operator after the program exits.
 */
public final class ProgramJob {

  static final String PROGRAM = "program";
  private static final String INPUT = "input";
  static final String OUTPUT = "output";
  static final String ANSWER = "answer";
  static final int PORT = 8080;

  private static final String INPUT_FOLDER = "/job/input";
  private static final String OUTPUT_FOLDER = "/job/output";
  private static final String PROMPT = "prompt";

  /** How many lost pods are replaced before the job fails. */
  private static final int LOST_PODS = 2;

  private ProgramJob() {}

  /**
   * @param input the Secret key with the prompt
   * @param runtimeClassName empty for the default
   */
  public static Job desired(
      InferenceJob job, SecretKey input, String runtimeClassName, ProgramSettings settings) {
    var name = job.getMetadata().getName();
    var namespace = job.getMetadata().getNamespace();
    var labels = Labels.ofJob(Namespaces.projectOf(namespace).orElse(""), name);
    var kueue = Kueue.labelsOf(job);
    var ofPod = new TreeMap<>(labels);
    ofPod.put(LabelKeys.COMPONENT, Labels.COMPONENT_PROGRAM);
    ofPod.put(LabelKeys.SANDBOX, Labels.RESTRICTED);
    labels.putAll(kueue);
    return new JobBuilder()
        .withNewMetadata()
        .withName(name + "-program")
        .withNamespace(namespace)
        .withLabels(labels)
        .endMetadata()
        .withNewSpec()
        // Kueue resumes the Job when it admits it.
        .withSuspend(kueue.containsKey(Kueue.QUEUE))
        .withBackoffLimit(LOST_PODS)
        .withNewTemplate()
        .withNewMetadata()
        .withLabels(ofPod)
        .endMetadata()
        .withSpec(pod(job.getSpec().program(), input, runtimeClassName, settings))
        .endTemplate()
        .endSpec()
        .build();
  }

  private static PodSpec pod(
      Program program, SecretKey input, String runtimeClassName, ProgramSettings settings) {
    boolean gpu = program.resources().gpu() > 0;
    var pod =
        new PodSpecBuilder()
            .withRestartPolicy("Never")
            .withServiceAccountName(ProjectNames.SERVICE_ACCOUNT)
            .withAutomountServiceAccountToken(false)
            .withEnableServiceLinks(false)
            .withSecurityContext(RestrictedSecurityContext.pod().withRunAsNonRoot(true).build())
            .withContainers(program(program, settings), output(settings))
            .withVolumes(input(input), written());
    var runtimeClass = GpuPod.runtimeClass(runtimeClassName, gpu, settings.gpuRuntimeClassName());
    if (!runtimeClass.isEmpty()) {
      pod.withRuntimeClassName(runtimeClass);
    }
    if (gpu) {
      pod.withTolerations(GpuPod.toleration(ContainerResources.GPU));
    }
    return pod.build();
  }

  private static Container program(Program program, ProgramSettings settings) {
    return new ContainerBuilder()
        .withName(PROGRAM)
        .withImage(program.image())
        .withImagePullPolicy(PullPolicy.ofNamed(program.image(), settings.registryHost()))
        .withCommand(program.command())
        .withArgs(program.args())
        .withEnv(environment(program))
        .withResources(ContainerResources.of(program.resources()))
        // Puts a failed program's last log lines into the pod status.
        .withTerminationMessagePolicy("FallbackToLogsOnError")
        .withSecurityContext(RestrictedSecurityContext.container().build())
        .withVolumeMounts(mount(INPUT, INPUT_FOLDER, true), mount(OUTPUT, OUTPUT_FOLDER, false))
        .build();
  }

  private static List<EnvVar> environment(Program program) {
    var variables = new TreeMap<>(program.env());
    variables.put("MANDALA_INPUT", INPUT_FOLDER + "/" + PROMPT);
    variables.put("MANDALA_OUTPUT", OUTPUT_FOLDER + "/" + ANSWER);
    return variables.entrySet().stream()
        .map(entry -> new EnvVar(entry.getKey(), entry.getValue(), null))
        .toList();
  }

  /** The JDK's file server, which does not follow symbolic links. */
  private static Container output(ProgramSettings settings) {
    return new ContainerBuilder()
        .withName(OUTPUT)
        .withImage(settings.outputImage())
        .withImagePullPolicy(PullPolicy.IF_NOT_PRESENT)
        .withCommand(
            "/opt/java/bin/java",
            "-XX:+UseSerialGC",
            "-XX:-UsePerfData",
            "-Xmx16m",
            "--module",
            "jdk.httpserver",
            "--bind-address",
            "0.0.0.0",
            "--port",
            String.valueOf(PORT),
            "--directory",
            OUTPUT_FOLDER,
            "--output",
            "none")
        .addNewPort()
        .withContainerPort(PORT)
        .withProtocol("TCP")
        .endPort()
        .withNewReadinessProbe()
        .withPeriodSeconds(1)
        .withTimeoutSeconds(5)
        .withNewTcpSocket()
        .withNewPort(PORT)
        .endTcpSocket()
        .endReadinessProbe()
        .withNewResources()
        .addToRequests("cpu", Quantity.parse("10m"))
        .addToRequests("memory", Quantity.parse("64Mi"))
        .addToLimits("memory", Quantity.parse("128Mi"))
        .endResources()
        .withSecurityContext(
            RestrictedSecurityContext.container().withReadOnlyRootFilesystem(true).build())
        .withVolumeMounts(mount(OUTPUT, OUTPUT_FOLDER, true))
        .build();
  }

  private static VolumeMount mount(String volume, String path, boolean isReadOnly) {
    return new VolumeMountBuilder()
        .withName(volume)
        .withMountPath(path)
        .withReadOnly(isReadOnly ? true : null)
        .build();
  }

  private static Volume input(SecretKey prompt) {
    return new VolumeBuilder()
        .withName(INPUT)
        .withNewSecret()
        .withSecretName(prompt.name())
        .addNewItem()
        .withKey(prompt.key())
        .withPath(PROMPT)
        .endItem()
        .endSecret()
        .build();
  }

  private static Volume written() {
    return new VolumeBuilder()
        .withName(OUTPUT)
        .withNewEmptyDir()
        .withSizeLimit(Quantity.parse("1Gi"))
        .endEmptyDir()
        .build();
  }
}
