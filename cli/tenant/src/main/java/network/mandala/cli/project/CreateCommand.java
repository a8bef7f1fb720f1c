package network.mandala.cli.project;

import java.util.LinkedHashMap;
import java.util.Map;
import network.mandala.cli.connection.TargetOption;
import network.mandala.cli.console.CpuConverter;
import network.mandala.cli.console.SizeConverter;
import network.mandala.cli.console.TimeoutOption;
import network.mandala.crds.project.Project;
import network.mandala.terminal.Failure;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Applies a Project and waits until it can be worked in. Asked for again it changes what was given.
 */
@Command(
    name = "create",
    description = "Creates or updates a project, and waits until it is ready.")
final class CreateCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private TargetOption place;
  @Mixin private TimeoutOption timeout = new TimeoutOption("1m");

  @Parameters(
      paramLabel = "NAME",
      description = "Project name: at most 40 lowercase letters, digits and dashes.")
  private String name;

  @Option(names = "--display-name", paramLabel = "TEXT", description = "Display name.")
  private String displayName;

  @Option(
      names = "--cpu",
      converter = CpuConverter.class,
      paramLabel = "CPUS",
      description = "CPU quota, such as 4.")
  private String cpu;

  @Option(
      names = "--memory",
      converter = SizeConverter.class,
      paramLabel = "BYTES",
      description = "Memory quota, such as 8Gi.")
  private String memory;

  @Option(
      names = "--storage",
      converter = SizeConverter.class,
      paramLabel = "BYTES",
      description = "Storage quota, such as 20Gi.")
  private String storage;

  @Option(
      names = "--gpu",
      paramLabel = "COUNT",
      description = "GPU quota (default: the chart's gpu.defaultQuota).")
  private Integer gpu;

  @Option(names = "--pods", paramLabel = "COUNT", description = "Maximum number of pods.")
  private Integer pods;

  @Option(
      names = "--invitation",
      paramLabel = "CODE",
      description = "The provider's invitation, where sign-up needs one.")
  private String invitation;

  @Option(
      names = "--wait",
      negatable = true,
      defaultValue = "true",
      fallbackValue = "true",
      description = "Wait until it is ready (default).")
  private boolean wait;

  @Override
  public void run() {
    if (gpu != null && gpu < 0) {
      throw new Failure("--gpu is a number of GPUs, 0 or more");
    }
    if (invitation != null && !spec().isEmpty()) {
      throw new Failure(
          "the provider sets an invited project's quota: use --invitation without other settings");
    }
    var console = output.console();
    try (var at = place.open()) {
      var projects = new ProjectWaiter(at, console);
      var applied =
          invitation == null
              ? at.api().createProject(name, spec())
              : at.api().createInvitedProject(name, invitation);
      var project = wait ? projects.awaitReady(applied, timeout.duration()) : applied;
      console.answer(() -> "project " + name + (wait ? outcome(project) : " is applied"), project);
    }
  }

  private static String outcome(Project project) {
    return ProjectWaiter.awaitedDeposit(project)
        .map(how -> " is created. " + how)
        .orElse(" is ready");
  }

  /** Only what was said: the rest is left to the defaults and to other writers. */
  private Map<String, Object> spec() {
    var quota = new LinkedHashMap<String, Object>();
    put(quota, "cpu", cpu);
    put(quota, "memory", memory);
    put(quota, "storage", storage);
    put(quota, "gpu", gpu);
    put(quota, "pods", pods);
    var spec = new LinkedHashMap<String, Object>();
    put(spec, "displayName", displayName);
    put(spec, "quota", quota.isEmpty() ? null : quota);
    return spec;
  }

  private static void put(Map<String, Object> map, String key, Object value) {
    if (value != null) {
      map.put(key, value);
    }
  }
}
