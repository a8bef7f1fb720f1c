package network.mandala.operator;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.time.Duration;
import java.time.Instant;
import network.mandala.operator.agent.decide.observed.Observed;
import network.mandala.registry.Descriptor;
import network.mandala.registry.Digest;
import network.mandala.registry.InUseTag;
import network.mandala.registry.PushPause;
import network.mandala.registry.RegistryMark;
import network.mandala.registry.download.WebFile;

/** Which part may know which: the directions in which dependencies point. */
@AnalyzeClasses(packages = "network.mandala", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

  private static final String OPERATOR = "network.mandala.operator";

  @ArchTest
  static final ArchRule packagesHaveNoCycles =
      slices().matching("network.mandala.(**)").should().beFreeOfCycles();

  @ArchTest
  static final ArchRule packagesAreNamedForConcepts =
      noClasses()
          .should()
          .resideInAnyPackage(
              "..util..", "..utils..", "..common..", "..helper..", "..helpers..", "..impl..");

  /**
   * But for the registry's client, which reads signed bundles and pushes images, and for the
   * digests, the tags and the message on which both sides must agree.
   */
  @ArchTest
  static final ArchRule theOperatorKnowsTheResourcesAlone =
      noClasses()
          .that()
          .resideInAPackage(OPERATOR + "..")
          .and()
          .resideOutsideOfPackages(
              OPERATOR + ".bundle..", OPERATOR + ".image..", OPERATOR + ".model..")
          .should()
          .dependOnClassesThat(
              resideInAnyPackage(
                      "network.mandala.registry..",
                      "network.mandala.cli..",
                      "network.mandala.cluster..")
                  .and(
                      not(
                          belongToAnyOf(
                              Descriptor.class,
                              Digest.class,
                              InUseTag.class,
                              PushPause.class,
                              RegistryMark.class,
                              WebFile.class))));

  @ArchTest
  static final ArchRule theResourcesKnowNobody =
      noClasses()
          .that()
          .resideInAPackage("network.mandala.crds..")
          .should()
          .dependOnClassesThat()
          .resideInAPackage(OPERATOR + "..");

  @ArchTest
  static final ArchRule bundlesAreReadWithTheClientOfTheRegistryAlone =
      classes()
          .that()
          .resideInAPackage(OPERATOR + ".bundle..")
          .should()
          .onlyDependOnClassesThat()
          .resideOutsideOfPackages(
              "network.mandala.registry.sbom..", OPERATOR + ".agent..", OPERATOR + ".spore..");

  /**
   * Its signing and network classes lack their libraries, and its verifier needs a further check.
   */
  @ArchTest
  static final ArchRule onePackageUsesSigstoresLibrary =
      noClasses()
          .that()
          .resideOutsideOfPackage(OPERATOR + ".sigstore")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("dev.sigstore..");

  /** What reconcilers stand on does not know them. */
  @ArchTest
  static final ArchRule theGroundDoesNotKnowTheKinds =
      noClasses()
          .that()
          .resideInAnyPackage(
              OPERATOR + ".reconcile..",
              OPERATOR + ".config..",
              OPERATOR + ".telemetry..",
              OPERATOR + ".registry..",
              OPERATOR + ".canary..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              OPERATOR + ".project..", OPERATOR + ".agent..", OPERATOR + ".build..");

  @ArchTest
  static final ArchRule agentsAreReachedThroughTheirControllerOnly =
      classes()
          .that()
          .resideInAPackage(OPERATOR + ".agent..")
          .and()
          .doNotHaveSimpleName("AgentController")
          .should()
          .onlyHaveDependentClassesThat()
          .resideInAPackage(OPERATOR + ".agent..");

  @ArchTest
  static final ArchRule workloadBuildersDoNotReadLiveState =
      noClasses()
          .that()
          .resideInAPackage(OPERATOR + ".agent.decide.workload")
          .should()
          .dependOnClassesThat()
          .haveSimpleNameStartingWith("Observed");

  @ArchTest
  static final ArchRule theRulesOfASubjectDoNotGetTheWholeSnapshot =
      noClasses()
          .that()
          .resideInAnyPackage(
              "..agent.decide.build",
              "..agent.decide.database",
              "..agent.decide.traffic",
              "..agent.decide.domain",
              "..agent.decide.git")
          .or()
          .haveNameMatching(".*\\.decide\\.(Build|Traffic)Actions")
          .should()
          .dependOnClassesThat()
          .belongToAnyOf(Observed.class);

  @ArchTest
  static final ArchRule projectsDoNotKnowWorkloads =
      noClasses()
          .that()
          .resideInAPackage(OPERATOR + ".project..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(OPERATOR + ".agent..", OPERATOR + ".build..");

  /**
   * {@code Children} labels the pods of forks, so a workload that is created in another way would
   * be outside their network policy. The exceptions write ConfigMaps and Agents.
   */
  @ArchTest
  static final ArchRule theObjectsOfAnAgentAreCreatedThroughChildren =
      noClasses()
          .that()
          .resideInAnyPackage(
              OPERATOR + ".agent..", OPERATOR + ".build..", OPERATOR + ".database..")
          .and()
          .haveNameNotMatching(".*\\.(LogArchiver|BuildLogArchiver|GitWriter)")
          .should()
          .callMethodWhere(
              DescribedPredicate.describe(
                  "it creates a Kubernetes object",
                  call ->
                      call.getTargetOwner()
                              .getPackageName()
                              .matches("io.fabric8.kubernetes.client.*|network.mandala.kubernetes")
                          && call.getName().matches("create(Or.*)?|serverSideApply|apply")));

  /** {@code PodTemplates} finds no pod in these. */
  @ArchTest
  static final ArchRule podsComeFromDeploymentsStatefulSetsJobsAndCronJobs =
      noClasses()
          .that()
          .resideInAPackage(OPERATOR + "..")
          .should()
          .callConstructorWhere(
              DescribedPredicate.describe(
                  "it makes another kind of workload",
                  call ->
                      call.getTargetOwner()
                          .getName()
                          .matches(
                              "io.fabric8.*\\.(Pod|ReplicaSet|DaemonSet|ReplicationController)(Builder)?")));

  /** Time comes from a Clock, so that tests own it. */
  @ArchTest
  static final ArchRule timeIsInjected =
      noClasses()
          .that()
          .resideInAPackage(OPERATOR + "..")
          .should()
          .callMethod(Instant.class, "now")
          .orShould()
          .callMethod(System.class, "currentTimeMillis");

  @ArchTest
  static final ArchRule nobodySleeps =
      noClasses()
          .that()
          .resideInAPackage(OPERATOR + "..")
          .should()
          .callMethod(Thread.class, "sleep", long.class)
          .orShould()
          .callMethod(Thread.class, "sleep", Duration.class);

  @ArchTest
  static final ArchRule theWiringIsAtTheTop =
      classes()
          .that()
          .haveSimpleName("OperatorProcess")
          .should()
          .onlyHaveDependentClassesThat()
          .resideInAPackage(OPERATOR);
}
