package network.mandala.builder;

import network.mandala.plan.BuildPlan;
import network.mandala.plan.PlanRefused;
import network.mandala.plan.PlanRequest;
import network.mandala.plan.Setting;
import network.mandala.source.SourceFiles;
import network.mandala.source.detect.build.BuildPlanner;
import network.mandala.source.detect.node.AgentSetup;

/** The plan of the source with what the tenant asks for, in the words of an Agent. */
final class SourcePlan {
  private SourcePlan() {}

  static BuildPlan of(Settings settings, SourceFiles source) {
    try {
      return BuildPlanner.plan(source, settings.directory(), request(settings, source));
    } catch (PlanRefused refused) {
      throw new BuildFailed(reason(refused.why()), refused.message(Setting::field), refused);
    }
  }

  private static PlanRequest request(Settings settings, SourceFiles source) {
    var request = PlanRequest.NONE.withLanguage(settings.language());
    var apart = (settings.releaseCommand() + "\n" + settings.beforeStart()).strip();
    if (!apart.isEmpty()) {
      request = request.withRelease(apart);
    }
    if (!settings.buildCommand().isEmpty()) {
      request = request.withBuildCommand(settings.buildCommand(), Setting.BUILD.field());
    }
    if (!settings.command().isEmpty()) {
      return request.withCommand(settings.command(), Setting.COMMAND.field());
    }
    if (!settings.entry().isEmpty()) {
      return request.withEntry(settings.entry(), Setting.ENTRY.field());
    }
    return AgentSetup.withConvention(request, settings.convention().word(), source);
  }

  private static Reason reason(PlanRefused.Cause why) {
    return switch (why) {
      case NO_START -> Reason.ENTRY_MISSING;
      case NO_LANGUAGE, INVALID, SEVERAL_PROGRAMS, NO_VERSION -> Reason.SOURCE_INVALID;
    };
  }
}
