package network.mandala.operator.project;

import network.mandala.crds.project.Isolation;
import network.mandala.crds.project.Mail;
import network.mandala.operator.config.OperatorConfig;

/**
 * The configuration, and what projects need that is only known at startup.
 *
 * @param trustBundle PEM certificates; empty if none are configured
 * @param tokenPort the port that the token endpoint has bound
 * @param mail the installation's rule, unless a project has its own
 */
record ProjectSettings(OperatorConfig config, String trustBundle, int tokenPort, Mail mail) {
  ProjectSettings(OperatorConfig config, String trustBundle, int tokenPort) {
    this(config, trustBundle, tokenPort, config.network().mail());
  }

  ProjectSettings overriddenBy(Isolation isolation) {
    return isolation.mail() == null
        ? this
        : new ProjectSettings(config, trustBundle, tokenPort, isolation.mail());
  }
}
