package network.mandala.source.override;

import network.mandala.plan.Found;
import network.mandala.source.detect.Addresses;
import network.mandala.source.detect.Facts;
import network.mandala.source.detect.PodNeeds;
import network.mandala.source.detect.Ports;
import network.mandala.source.detect.ReaderInput;
import network.mandala.source.detect.variable.OwnAddresses;

/**
 * The stage override. It applies the options and the plan file to what a reader has found, and
 * derives what follows from both.
 */
public record Overrides(Application application, Compatibility compatibility) {

  /** Returns the part of the application that the readers need before anything is found. */
  public ReaderInput readerInput() {
    return new ReaderInput(
        application.files(),
        application.folder(),
        application.name(),
        application.edition(),
        application.searches(),
        application.given(),
        application.namedFiles(),
        application.options().dockerfile(),
        application.stated().text("main").map(Found::value).orElse(""),
        application.request(),
        this::hasNamedBuild,
        compatibility.pinned());
  }

  private boolean hasNamedBuild(String service) {
    var asked = StatedBuild.of(application, service);
    return !asked.allowsDockerfile() || asked.language().isPresent();
  }

  public Facts apply(Facts read) {
    return planPods(planBuilds(connect(chooseServices(read))));
  }

  /** Afterward each service has the name of its Agent, and one is the main service. */
  private Facts chooseServices(Facts read) {
    var facts = new ImageChoice(application, compatibility).findDockerfile(read);
    facts = StatedServices.apply(application, facts);
    facts = MainService.choose(application, facts, compatibility.pinned());
    return StatedServices.publish(application, facts);
  }

  /** Afterward the databases are known, and the variables lead to them and to the services. */
  private Facts connect(Facts named) {
    var expected = new ExpectedVariables(application, compatibility);
    var facts = expected.addDatabaseOfParts(expected.add(named));
    facts = OwnAddresses.set(application, facts);
    facts = StatedServices.applyOptions(application, facts);
    facts = DatabaseWiring.applyStated(application, facts);
    facts = DatabaseWiring.connectAll(application, facts, compatibility);
    return Addresses.connectServices(facts);
  }

  /** Afterward each built service has its build plan. Databases decide where migrations run. */
  private Facts planBuilds(Facts connected) {
    var facts = ServiceBuilds.moveMigrations(application, connected);
    facts = new ImageChoice(application, compatibility).choose(facts);
    compatibility.requireSameChoices(facts);
    return ServiceBuilds.plan(application, facts);
  }

  /** Afterward volumes, memory and ports are known, and the plan file has had the last word. */
  private Facts planPods(Facts built) {
    var facts = Laravel.plan(application, built);
    facts = GuideAdditions.add(application, facts, compatibility);
    facts = Volumes.keepDataFolders(application, facts);
    facts = PodNeeds.add(application, facts);
    facts = Volumes.plan(application, facts);
    facts = Ports.plan(application, facts);
    return StatedValues.apply(application, facts);
  }
}
