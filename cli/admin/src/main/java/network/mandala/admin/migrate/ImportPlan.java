package network.mandala.admin.migrate;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mandala.admin.migrate.ImportReport.Line;
import network.mandala.admin.migrate.ImportReport.Result;
import network.mandala.admin.migrate.ImportTarget.State;
import network.mandala.identity.HexId;

/** Decides what to do with each row, and writes nothing. A dry run is this alone. */
final class ImportPlan {
  private final ImportTarget target;
  private final List<Line> lines = new ArrayList<>();
  private final List<SourceProject> toImport = new ArrayList<>();

  /** The older node let several projects have one domain. Here the oldest gets it. */
  private final Map<String, String> projectByHost = new HashMap<>();

  private ImportPlan(ImportTarget target) {
    this.target = target;
  }

  static ImportPlan of(List<SourceRow> rows, ImportTarget target) {
    var plan = new ImportPlan(target);
    for (var row : rows) {
      try {
        plan.lines.add(plan.decide(RowCheck.of(row)));
      } catch (RowCheck.InvalidRow e) {
        var name = HexId.isValid(row.uuid()) ? row.uuid() : row.toString();
        plan.lines.add(Line.refused(name, e.getMessage()));
      }
    }
    return plan;
  }

  List<Line> lines() {
    return List.copyOf(lines);
  }

  /** In the order in which they must be completed. */
  List<SourceProject> toImport() {
    return List.copyOf(toImport);
  }

  private Line decide(SourceProject project) {
    State state = target.state(project.id());
    return switch (state) {
      case ABSENT, STARTED -> imported(project);
      case COMPLETE ->
          skipped(
              project,
              findChange(project, target.findBookedSatoshis(project.id()).orElse(0L))
                  .orElse("imported before"));
      case DELETED -> skipped(project, "deleted here");
      case FOREIGN -> Line.refused(project.id(), "a Project of this name exists, and is no import");
    };
  }

  private Line imported(SourceProject project) {
    toImport.add(project);
    var notes = new ArrayList<>(project.notes());
    var booked = target.findBookedSatoshis(project.id());
    booked.ifPresent(
        satoshis -> notes.add(findChange(project, satoshis).orElse("balance was booked before")));
    var hosts = new ArrayList<String>();
    for (var host : project.domains().keySet()) {
      var holder =
          projectByHost.computeIfAbsent(host, _ -> target.findProjectOf(host).orElse(project.id()));
      if (holder.equals(project.id())) {
        hosts.add(host);
      } else {
        notes.add("%s is left out: project %s has it".formatted(host, holder));
      }
    }
    return new Line(
        project.id(),
        Result.IMPORT,
        project.networkWord(),
        booked.isPresent() ? 0 : project.balanceSatoshis(),
        project.admins().size(),
        hosts,
        notes);
  }

  private static Line skipped(SourceProject project, String note) {
    return new Line(
        project.id(), Result.SKIP, project.networkWord(), 0, 0, List.of(), List.of(note));
  }

  private static Optional<String> findChange(SourceProject project, long bookedSatoshis) {
    long change = project.balanceSatoshis() - bookedSatoshis;
    return change == 0
        ? Optional.empty()
        : Optional.of(
            "the old balance changed by %+d since its import; 'mandala ledger adjust' can book that"
                .formatted(change));
  }
}
