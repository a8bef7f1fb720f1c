package network.mandala.source.upgrade;

import java.util.Collections;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Pattern;
import network.mandala.plan.Deployed;
import network.mandala.plan.Origin;
import network.mandala.plan.PlanRefused;
import network.mandala.source.detect.ChoiceMark;
import network.mandala.source.detect.Engine;
import network.mandala.source.detect.Facts;
import network.mandala.source.detect.ReaderInput;
import network.mandala.source.detect.ServiceFacts;
import network.mandala.source.detect.compose.InstallGuides;
import network.mandala.source.detect.description.Description;
import network.mandala.source.detect.variable.SecretForm;
import network.mandala.source.override.Application;
import network.mandala.source.override.Compatibility;
import network.mandala.source.override.DatabaseVariables;
import network.mandala.source.override.FixedSecrets;
import network.mandala.source.override.GeneratedSecrets;
import network.mandala.source.override.StatedBuild;
import network.mandala.source.planfile.PlanFile;

/**
 * The stage upgrade, which alone sees what is deployed. It chooses among the findings of the stages
 * before it, and undoes those that would change what runs.
 */
public record Upgrade(Application application, Deployed deployed) implements Compatibility {
  private static final Pattern IN_BASE64 =
      Pattern.compile("\\$\\{\\{(.+)" + SecretForm.BASE64 + "}}");

  /** Chooses the way to run the application that is nearest to the deployed one. */
  public Facts choose(Description description) {
    var guide = new ServedGuide(application, deployed);
    var way = description.ways().getFirst();
    if (InstallGuides.isDocument(way.services().getFirst().published().from())) {
      way =
          guide.check(
              Collections.min(description.ways(), Comparator.comparingLong(guide::distance)));
    }
    keepDeployedMain(way);
    var result = way.mapServices(service -> service.with(this::keepNamesOfRender)).toBuilder();
    result.notices.addAll(description.leftOut());
    return result.build();
  }

  /** Another service would get its Agent, and with that its address and its volume. */
  private void keepDeployedMain(Facts facts) {
    var main = PlanFile.keyOf(deployed.choice().service());
    if (deployed.served()
        && application.stated().removes(main)
        && facts.services().stream()
            .anyMatch(service -> PlanFile.keyOf(service.name()).equals(main))) {
      throw PlanRefused.invalid(
          "%s: %s is the main service of the deployed %s, and another would get its address and its data. Keep it, or push under a new name.",
          application.stated().entries("services").get(main).from(), main, application.name());
    }
  }

  /** A value of render.yaml that an earlier push has generated under its plain name stays. */
  private void keepNamesOfRender(ServiceFacts.Builder service) {
    for (var variable : service.environment.entrySet()) {
      var secret = IN_BASE64.matcher(variable.getValue().value());
      if (variable.getValue().from().matches("(.*/)?render[^/]*")
          && secret.matches()
          && hasPlainSecret(secret.group(1))) {
        var name = secret.group(1);
        variable.setValue(variable.getValue().with(Facts.reference(name)));
        Optional.ofNullable(service.generated.remove(name + SecretForm.BASE64))
            .ifPresent(found -> service.generate(found.with(name)));
      }
    }
  }

  private boolean hasPlainSecret(String name) {
    return (deployed.generated().contains(name)
            && !deployed.generated().contains(name + SecretForm.BASE64))
        || (deployed.served() && deployed.earlier() == null);
  }

  /** Decides which secrets are generated and which stay, since data may depend on deployed ones. */
  public Facts apply(Facts overridden) {
    var facts = PublishedSecrets.replace(application, deployed, overridden);
    facts = FixedSecrets.warnOfSecrets(application, facts);
    facts = GeneratedSecrets.applyStated(application, GeneratedSecrets.plan(application, facts));
    facts = new KeptSecrets(application, deployed).keep(facts);
    facts = GeneratedSecrets.dropHidden(application, facts);
    if (!deployed.served()) {
      return FixedSecrets.closeKnownLogins(application, facts);
    }
    var result = facts.toBuilder();
    result.notices.removeAll(facts.ofFirstPush());
    return result.build();
  }

  @Override
  public ReaderInput.Pinned pinned() {
    return new ReaderInput.Pinned(
        deployed.choice().service(),
        deployed.served(),
        allowsChoice(ChoiceMark.PLANNED_FROM, application.name()));
  }

  /** What runs already has found its database in another way. */
  @Override
  public boolean allowsDatabase(Engine engine) {
    return !deployed.served() || has(engine);
  }

  @Override
  public boolean allowsLeavingOut(Engine engine) {
    return !has(engine);
  }

  /** A program that has run beside an unused database has its data in another place. */
  @Override
  public boolean allowsAddress(String agent, Engine engine, String name) {
    return !has(engine)
        || !deployed.ranWithout(agent, name)
        || deployed.unsets(agent, name)
        // The owner of a database has these without a line in its spec.
        || DatabaseVariables.standardNames(engine).contains(name);
  }

  @Override
  public boolean allowsOnlyAddress(String agent, Engine engine, String name) {
    return (!deployed.served() || deployed.earlier() != null) && allowsAddress(agent, engine, name);
  }

  /** The main Agent gets every generated secret, whichever service wants it. */
  @Override
  public boolean allowsKey(String name) {
    return !deployed.ranWithout(application.name(), name);
  }

  /** A program that has served gets no new key. */
  @Override
  public boolean allowsKeyOfDocument(String name) {
    return !deployed.served()
        || deployed.generated().stream().map(SecretForm::base).anyMatch(name::equals);
  }

  @Override
  public boolean allowsChoice(ChoiceMark mark, String agent) {
    return !deployed.ranWithout(agent, mark.name());
  }

  @Override
  public boolean requiresPublishedImage(String agent) {
    return has(ChoiceMark.PUBLISHED_IMAGE, agent);
  }

  @Override
  public void requireSameChoices(Facts facts) {
    var main = facts.main();
    boolean isStated =
        application.namesFile()
            || main.dockerfile().origin() == Origin.STATED
            || main.image().origin() == Origin.STATED
            || !StatedBuild.ofMain(application, main).allowsDockerfile();
    for (var mark : ChoiceMark.values()) {
      if (!isStated
          && application.hasThirdRules()
          && has(mark, main.agent())
          && !application.given().gives(mark.name())) {
        requireSame(mark, main);
      }
    }
  }

  private void requireSame(ChoiceMark mark, ServiceFacts main) {
    if (!main.environment().containsKey(mark.name())) {
      throw PlanRefused.invalid(
          "%s has served by what its variable %s names, and the source no longer leads to that. Restore it, or choose anew with {FROM} or {DOCKERFILE}.",
          main.agent(), mark);
    }
    // The value is empty for an image, whose version may change.
    var file = deployed.variablesOf(main.agent()).getOrDefault(mark.name(), "");
    if (!file.isEmpty() && !file.equals(main.variable(mark.name()))) {
      throw PlanRefused.invalid(
          "%s has served by %s, and the source now leads to %s. Name the one that you want with %s.",
          main.agent(),
          file,
          main.variable(mark.name()),
          mark == ChoiceMark.PLANNED_FROM ? "{FROM}" : "{DOCKERFILE}");
    }
  }

  private boolean has(ChoiceMark mark, String agent) {
    return deployed.served() && deployed.variablesOf(agent).containsKey(mark.name());
  }

  private boolean has(Engine engine) {
    return deployed.databases().contains(engine.word());
  }
}
