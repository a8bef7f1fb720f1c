package network.mandala.source.application;

import java.util.ArrayList;
import network.mandala.plan.ApplicationPlan;
import network.mandala.plan.Deployed;
import network.mandala.source.check.Checks;
import network.mandala.source.check.PlanFileChecks;
import network.mandala.source.detect.Facts;
import network.mandala.source.detect.description.Description;
import network.mandala.source.override.Application;
import network.mandala.source.override.Overrides;
import network.mandala.source.upgrade.Upgrade;

/**
 * Runs the four stages of the planner.
 *
 * @param read what the chosen file says, before anything is applied to it
 */
record Stages(Facts read, ApplicationPlan plan) {

  static Stages run(Application application, Deployed deployed) {
    var upgrade = new Upgrade(application, deployed);
    var overrides = new Overrides(application, upgrade);

    var read = upgrade.choose(Description.read(overrides.readerInput()));
    var overridden = overrides.apply(read);
    var finished = upgrade.apply(overridden);

    var checks = new Checks(application, finished, deployed.databases());
    var notices = new ArrayList<>(finished.notices());
    notices.retainAll(overridden.notices());
    var aboutSecrets = new ArrayList<>(finished.notices());
    aboutSecrets.removeAll(notices);
    notices.addAll(
        deployed.served() ? checks.ofLaterPush(aboutSecrets) : checks.ofFirstPush(aboutSecrets));

    var plan = PlanAssembly.of(application, finished);
    notices.addAll(PlanFileChecks.ineffective(application, plan));
    var accepted = application.stated().accepted();
    notices.replaceAll(notice -> accepted.contains(notice.id()) ? notice.withoutStop() : notice);
    return new Stages(read, plan.withNotices(notices.stream().distinct().toList()));
  }
}
