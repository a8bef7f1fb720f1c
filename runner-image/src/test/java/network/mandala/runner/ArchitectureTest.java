package network.mandala.runner;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

/** Which part may know which. */
@AnalyzeClasses(
    packages = "network.mandala.runner",
    importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
  private static final String RUNNER = "network.mandala.runner";

  @ArchTest
  static final ArchRule packagesHaveNoCycles =
      slices().matching(RUNNER + ".(**)").should().beFreeOfCycles();

  @ArchTest
  static final ArchRule onlyTheRuntimeKnowsHelidon =
      noClasses().should().dependOnClassesThat().resideInAPackage("io.helidon..");

  @ArchTest
  static final ArchRule theRunnerKnowsNoCluster =
      noClasses()
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "io.fabric8..",
              "network.mandala.crds..",
              "network.mandala.ledger..",
              "network.mandala.accounting..");
}
