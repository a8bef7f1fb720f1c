package network.mandala.operator.project;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.time.Instant;
import network.mandala.crds.condition.StatusConditions;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.crds.project.Block;
import network.mandala.crds.project.Project;
import network.mandala.crds.project.ProjectSpec;
import network.mandala.kubernetes.tenant.FirstDeposit;
import network.mandala.operator.funding.FundingAssessment;
import org.junit.jupiter.api.Test;

class DepositStatusTest {
  private final Project project = new Project();

  @Test
  void aBlockShowsInsteadOfTheRequestToPayAndTheProjectKeepsWaiting() {
    project.setMetadata(
        new ObjectMetaBuilder()
            .withName("a".repeat(32))
            .withGeneration(1L)
            .addToAnnotations(ResourceAnnotations.FIRST_DEPOSIT_SATOSHIS, "900")
            .build());

    assertThat(readyReasonWith(new Block("spam"))).isEqualTo("Blocked");
    assertThat(StatusConditions.isTrue(project.getStatus().conditions(), "Blocked")).isTrue();
    assertThat(FirstDeposit.isAwaited(project)).isTrue();

    assertThat(readyReasonWith(null)).isEqualTo("AwaitingDeposit");
    assertThat(StatusConditions.isTrue(project.getStatus().conditions(), "Blocked")).isFalse();
  }

  private String readyReasonWith(Block block) {
    project.setSpec(new ProjectSpec(null, null, null, null, null, null, null, null, block));
    project.setStatus(
        DepositStatus.awaiting(project, null, FundingAssessment.unmetered(), Instant.EPOCH));
    return StatusConditions.find(project.getStatus().conditions(), "Ready")
        .orElseThrow()
        .getReason();
  }
}
