package network.mandala.source.upgrade;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import network.mandala.plan.Found;
import network.mandala.plan.Notice;
import network.mandala.source.detect.Addresses;
import network.mandala.source.detect.Constraints;
import network.mandala.source.detect.Facts;
import network.mandala.source.detect.GivenVariables;
import network.mandala.source.detect.ServiceFacts;
import network.mandala.source.detect.variable.SecretForm;
import network.mandala.source.detect.variable.SecretPurpose;
import network.mandala.source.override.secret.DeployedSecrets;
import network.mandala.source.override.stated.Application;
import network.mandala.source.override.stated.StatedVariables;

/**
 * Lets a deployed variable keep its generated secret until a person gives, unsets or states it. The
 * steps before this one plan from the files, which may have changed since data came to depend on
 * it.
 */
final class KeptSecrets {
  private static final String FROM = "an earlier push";

  private final Application application;
  private final GivenVariables given;
  private final Constraints constraints;
  private final DeployedSecrets secrets;
  private final Set<String> used = new TreeSet<>();
  private final Set<String> restored = new TreeSet<>();
  private final Set<String> parted = new TreeSet<>();

  KeptSecrets(Application application, Constraints constraints) {
    this.application = application;
    this.constraints = constraints;
    given = application.given();
    secrets = new DeployedSecrets(application.name(), constraints);
  }

  Facts keep(Facts facts) {
    var result =
        facts
            .mapServices(
                service ->
                    service.with(
                        edit -> keepAll(edit, StatedVariables.of(application, facts, service))))
            .toBuilder();
    // With these, a variable has its old value again when the given one is unset.
    constraints.generated().stream().filter(this::isOverridden).forEach(used::add);
    result.change(
        application.name(), main -> used.forEach(name -> main.generate(Found.read(name, FROM))));
    var unneeded = new HashSet<>(restored);
    unneeded.removeAll(application.stated().entries("secrets").keySet());
    result.required.removeIf(
        name ->
            unneeded.contains(name)
                && result.services.stream().noneMatch(service -> service.refersTo(name)));
    if (!parted.isEmpty()) {
      result.warn(
          "%s shared a generated secret with a variable that is now given, and keep it, since data may depend on it."
              .formatted(Notice.listed(List.copyOf(parted))),
          "If they have to stay equal, give them with {SECRET} too.");
    }
    return result.build();
  }

  private void keepAll(ServiceFacts.Builder service, StatedVariables stated) {
    secrets.of(service.agent).forEach((name, value) -> keep(service, stated, name, value));
    service.environment.values().stream()
        .flatMap(value -> secrets.in(service.agent, value.value()).stream())
        .map(DeployedSecrets.Use::secret)
        .filter(secret -> !isDecided(secret))
        .forEach(used::add);
  }

  private void keep(
      ServiceFacts.Builder service, StatedVariables stated, String name, String before) {
    var uses = secrets.in(service.agent, before);
    if (isDecided(name)
        || stated.decides(name)
        || uses.stream().anyMatch(use -> isDecided(use.secret()))) {
      return;
    }
    var planned = service.variable(name);
    if (uses.stream().anyMatch(use -> followsPartner(planned, use.secret()))) {
      if (!isKey(name)) {
        return;
      }
      parted.add(name);
    }
    var value = merged(service.agent, before, planned, uses);
    if (!value.equals(planned)) {
      service.environment.put(name, Found.read(value, FROM));
      restored.add(name);
    }
  }

  /** The files still decide what stands around the secret, such as the host of a URL. */
  private String merged(
      String agent, String before, String planned, List<DeployedSecrets.Use> uses) {
    if (secrets.in(agent, planned).stream()
        .map(DeployedSecrets.Use::secret)
        .toList()
        .equals(uses.stream().map(DeployedSecrets.Use::secret).toList())) {
      return DeployedSecrets.inFormOf(uses, planned);
    }
    var old = DeployedSecrets.inFormOf(uses, before);
    var password = Addresses.passwordOf(planned);
    return password.isEmpty() || secrets.in(agent, Addresses.passwordOf(old)).size() < uses.size()
        ? old
        : planned.replace(":" + password + "@", ":" + Addresses.passwordOf(old) + "@");
  }

  /** Whether the plan gives it the value of a person's variable that had this secret too. */
  private boolean followsPartner(String planned, String secret) {
    return Stream.concat(given.names(), application.stated().entries("secrets").keySet().stream())
        .filter(name -> isDecided(name) && planned.contains(Facts.reference(name)))
        .anyMatch(
            name ->
                isNamedAfter(secret, name)
                    || constraints.earlier().byAgent().keySet().stream()
                        .flatMap(agent -> secrets.find(agent, name).stream())
                        .anyMatch(use -> use.secret().equals(secret)));
  }

  private boolean isOverridden(String secret) {
    return given.gives(secret)
        || (!isDecided(secret) && given.names().anyMatch(name -> isNamedAfter(secret, name)));
  }

  private static boolean isNamedAfter(String secret, String variable) {
    return ("_" + SecretForm.base(secret)).endsWith("_" + variable);
  }

  private static boolean isKey(String name) {
    return SecretPurpose.ofName(name).isKey();
  }

  /** Whether a person gives it, or the plan file leaves it to them. */
  private boolean isDecided(String name) {
    return given.gives(name)
        || Optional.ofNullable(application.stated().entries("secrets").get(name))
            .filter(kind -> !kind.value().asText().equals("generated"))
            .isPresent();
  }
}
