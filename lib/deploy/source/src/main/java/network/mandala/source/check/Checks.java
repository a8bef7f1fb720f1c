package network.mandala.source.check;

import java.util.List;
import network.mandala.plan.Notice;
import network.mandala.source.detect.Facts;
import network.mandala.source.override.Application;

/**
 * The stage check. It reads the finished facts and returns notices, in the order in which a person
 * sees them.
 */
public final class Checks {
  private final BuildChecks builds;
  private final Facts facts;
  private final StartChecks starts;
  private final DataChecks data;
  private final VariableChecks variables;
  private final Report report = new Report();

  /**
   * @param otherDatabases the engines that the application has even if this plan lacks them
   */
  public Checks(Application application, Facts facts, List<String> otherDatabases) {
    this.facts = facts;
    builds = new BuildChecks(application, facts, report);
    starts = new StartChecks(application, facts, report);
    data = new DataChecks(application, facts, otherDatabases, report);
    variables = new VariableChecks(application, facts, report);
  }

  /**
   * @param aboutSecrets what an earlier stage says of the secrets; it stands before the notices
   *     about variables
   */
  public List<Notice> ofFirstPush(List<Notice> aboutSecrets) {
    for (var service : facts.services()) {
      StartChecks.requireProgram(service);
      starts.obstacles(service);
      starts.port(service);
    }
    data.noteLostFiles(data.files());
    data.drivers();
    data.undeclared();
    report.notices.addAll(aboutSecrets);

    builds.stepsOfPhp();
    data.unchosen();
    builds.inputs();
    starts.inputs();
    variables.knownLogins();
    builds.passedOverFiles();
    variables.secretsInCode();
    variables.withoutDefault();
    variables.unset();
    variables.paidKeys().ifPresent(report::add);
    variables.invalidNames();
    return List.copyOf(report.notices);
  }

  /** An application that has served evidently builds and starts, so most doubts are settled. */
  public List<Notice> ofLaterPush(List<Notice> aboutSecrets) {
    facts.services().forEach(service -> starts.obstacles(service));
    data.files();
    data.drivers();
    report.notices.addAll(aboutSecrets);
    variables.unset();
    variables.invalidNames();
    return List.copyOf(report.notices);
  }
}
