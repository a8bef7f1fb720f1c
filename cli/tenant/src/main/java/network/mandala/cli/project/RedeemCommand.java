package network.mandala.cli.project;

import java.util.List;
import network.mandala.cli.connection.LedgerTargetOption;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Turns a voucher into balance. */
@Command(
    name = "redeem",
    description =
        "Credits a voucher from the provider to a project. Repeating it credits nothing more.")
final class RedeemCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private LedgerTargetOption target;
  @Mixin private ProjectOption project;

  @Parameters(
      arity = "1..*",
      paramLabel = "CODE",
      description = "The voucher's code. Case, dashes and spaces do not matter.")
  private List<String> code;

  @Override
  public void run() {
    target.use(
        at -> {
          var redeemed = at.project(project.name()).vouchers().redeem(String.join(" ", code));
          output
              .console()
              .answer(
                  () ->
                      redeemed.alreadyRedeemed()
                          ? "voucher %d was already redeemed for %s at %s: nothing more was credited"
                              .formatted(
                                  redeemed.voucherId(), project.name(), redeemed.redeemedAt())
                          : "voucher %d gave %d sat to %s at %s, for a balance of %d sat"
                              .formatted(
                                  redeemed.voucherId(),
                                  redeemed.satoshis(),
                                  project.name(),
                                  redeemed.redeemedAt(),
                                  redeemed.balanceAfterSatoshis()),
                  redeemed);
        });
  }
}
