package network.mandala.source.check;

import java.util.ArrayList;
import java.util.List;
import network.mandala.plan.Notice;
import network.mandala.source.detect.Facts;
import network.mandala.source.override.Application;

/**
 * The stage check. It reads the finished facts and returns notices, in the order in which a person
 * sees them.
 */
public final class Checks {
  private final Application application;
  private final Facts facts;
  private final StartChecks starts;
  private final DataChecks data;
  private final VariableChecks variables;
  private final List<Notice> notices = new ArrayList<>();

  /**
   * @param otherDatabases the engines that the application has even if this plan lacks them
   */
  public Checks(Application application, Facts facts, List<String> otherDatabases) {
    this.application = application;
    this.facts = facts;
    starts = new StartChecks(application, facts);
    data = new DataChecks(application, facts, otherDatabases);
    variables = new VariableChecks(application, facts);
  }

  /**
   * @param aboutSecrets what an earlier stage says of the secrets; it stands before the notices
   *     about variables
   */
  public List<Notice> ofFirstPush(List<Notice> aboutSecrets) {
    for (var service : facts.services()) {
      StartChecks.requireProgram(service);
      starts.obstacles(service, notices);
      starts.port(service, notices);
    }
    DataChecks.noteLostFiles(data.files(notices), notices);
    data.drivers(notices);
    data.undeclared(notices);
    notices.addAll(aboutSecrets);
    var builds = new BuildChecks(application, facts);
    builds.stepsOfPhp(notices);
    data.unchosen(notices);
    builds.inputs(notices);
    starts.inputs(notices);
    variables.knownLogins(notices);
    builds.passedOverFiles(notices);
    variables.secretsInCode(notices);
    variables.withoutDefault(notices);
    variables.unset(notices);
    variables.paidKeys().ifPresent(notices::add);
    variables.invalidNames(notices);
    return List.copyOf(notices);
  }

  /** An application that has served evidently builds and starts, so most doubts are settled. */
  public List<Notice> ofLaterPush(List<Notice> aboutSecrets) {
    facts.services().forEach(service -> starts.obstacles(service, notices));
    data.files(notices);
    data.drivers(notices);
    notices.addAll(aboutSecrets);
    variables.unset(notices);
    variables.invalidNames(notices);
    return List.copyOf(notices);
  }
}
