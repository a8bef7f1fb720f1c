package network.mandala.source.detect.build;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mandala.plan.BuildPlan;
import network.mandala.plan.Language;
import network.mandala.plan.PlanRefused;
import network.mandala.plan.PlanRequest;
import network.mandala.plan.Process;
import network.mandala.source.SourceFiles;
import network.mandala.source.detect.host.HostFiles;

/**
 * The plan of a folder that Cloud Native Buildpacks build: they find out what it is. What else a
 * Procfile starts is known before, since the buildpacks of all makers read it.
 */
final class BuildpacksPlan {
  private BuildpacksPlan() {}

  static BuildPlan of(SourceFiles files, PlanRequest request) {
    if (request.language().filter(language -> language != Language.BUILDPACKS).isPresent()) {
      throw refused("{LANGUAGE}");
    }
    if (request.version().isPresent()) {
      throw refused("{VERSION}");
    }
    if (request.entry().isPresent()) {
      throw refused("{ENTRY}");
    }
    if (request.buildCommand().isPresent()) {
      throw refused("{BUILD}");
    }
    var host = HostFiles.read(files);
    return new BuildPlan(
        Language.BUILDPACKS,
        Optional.empty(),
        request.builder(),
        List.of(),
        processes(host.processes(), request),
        Optional.empty(),
        Map.of(),
        host.port(),
        host.healthCheck(),
        List.of());
  }

  private static List<Process> processes(List<Process> found, PlanRequest request) {
    return request.command().map(command -> List.of(Process.web(command))).orElse(found);
  }

  private static PlanRefused refused(String setting) {
    return PlanRefused.invalid(
        "With {BUILDER} the buildpacks decide how the program is built: leave out %s.", setting);
  }
}
