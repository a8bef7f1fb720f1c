package network.mandala.operator.agent.decide;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.agent.volume.AgentClaim;
import network.mandala.crds.agent.Database;
import network.mandala.crds.agent.DatabaseBackup;
import network.mandala.operator.agent.decide.database.DatabaseTurn;
import network.mandala.operator.agent.decide.database.DatabaseWork;
import network.mandala.operator.agent.decide.observed.ObservedDatabases;
import network.mandala.operator.database.DatabaseInput;

/** Decides the writes for databases that are not those of children. */
record DatabaseActions(
    ObservedDatabases observed, List<DatabaseInput> databases, boolean stopping) {

  Stream<AgentAction> stops(Instant now) {
    return turns().flatMap(turn -> turn.jobsToStop(now).stream()).map(AgentAction.StopJob::new);
  }

  Stream<AgentAction> resumes() {
    return turns().flatMap(turn -> turn.jobToResume().stream()).map(AgentAction.ResumeJob::new);
  }

  Optional<AgentAction> markRequests() {
    var marks = DatabaseWork.newMarks(observed, databases);
    return marks.isEmpty() ? Optional.empty() : Optional.of(new AgentAction.MarkRequests(marks));
  }

  /** For the desired claims of backups that do not exist yet. */
  static List<AgentAction.CreateBackupClaim> createBackupClaims(
      ObservedDatabases observed, List<AgentClaim> desired) {
    var actions = new ArrayList<AgentAction.CreateBackupClaim>();
    for (var claim : desired) {
      if (claim.holdsBackups() && observed.volumes().find(claim.baseName()).isEmpty()) {
        var backup = claim.part().in(observed.spec()).map(spec -> ((Database) spec).backup());
        var size = backup.orElse(DatabaseBackup.standard()).size();
        var data = observed.volumes().find(observed.name() + "-" + claim.part().word());
        actions.add(new AgentAction.CreateBackupClaim(claim, size, data.orElse(null)));
      }
    }
    return actions;
  }

  private Stream<DatabaseTurn> turns() {
    return databases.stream().map(database -> new DatabaseTurn(observed, database, stopping));
  }
}
