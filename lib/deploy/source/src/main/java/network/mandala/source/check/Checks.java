package network.mandala.source.check;

import java.util.List;
import java.util.Optional;
import network.mandala.plan.Notice;
import network.mandala.source.detect.Constraints;
import network.mandala.source.detect.Facts;
import network.mandala.source.override.stated.Application;

/**
 * The stage check. It returns notices in the order in which a person sees them. An application that
 * has served evidently builds and starts, so most doubts arise only before that. The checks write
 * to a {@code Facts.Builder}, of which only the notices are kept.
 */
public record Checks(Application application, Constraints constraints) {

  /** Checks how the services start and where they keep data. It needs no secrets. */
  public List<Notice> ofServices(Facts facts) {
    var result = new Facts.Builder();
    var starts = new StartChecks(application, facts, result);
    var data = new DataChecks(application, facts, constraints, result);
    for (var service : facts.services()) {
      starts.warnOfObstacles(service);
      if (!constraints.served()) {
        starts.warnOfPort(service);
      }
    }
    data.warnOfFiles();
    data.warnOfDrivers();
    if (!constraints.served()) {
      data.warnOfUndeclared();
    }
    return result.notices;
  }

  /**
   * Checks what the builds and programs still lack once their variables are final.
   *
   * @param login says where the repository has a login of the main service
   */
  public List<Notice> ofInputs(Facts facts, Optional<String> login) {
    var result = new Facts.Builder();
    var builds = new BuildChecks(application, facts, result);
    var variables = new VariableChecks(application, facts, constraints, result);
    if (!constraints.served()) {
      builds.warnOfStepsOfPhp();
      new DataChecks(application, facts, constraints, result).warnOfUnchosen();
      builds.warnOfInputs();
      new StartChecks(application, facts, result).warnOfInputs();
      variables.warnOfKnownLogins(login);
      builds.warnOfPassedOverFiles();
      variables.warnOfSecretsInCode();
      variables.warnOfMissingDefaults();
    }
    variables.warnOfUnset();
    if (!constraints.served()) {
      variables.warnOfPasswordsAlone();
      variables.warnOfFileTwins();
      variables.notePaidKeys();
    }
    variables.noteInvalidNames();
    return result.notices;
  }
}
