package network.mandala.admin.code;

import java.time.Duration;
import network.mandala.accounting.money.Satoshis;
import network.mandala.cli.ledger.SatoshisConverter;
import network.mandala.ledger.code.CodeKind;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The group of commands about vouchers. */
@Command(
    name = "voucher",
    description = "Manages vouchers, for tenants who pay you in another way.")
public final class VoucherCommand {
  @Command(
      name = "create",
      mixinStandardHelpOptions = true,
      description = "Creates a voucher and prints its code once.")
  void create(
      @Mixin CodeOptions options,
      @Parameters(
              paramLabel = "SATOSHIS",
              converter = SatoshisConverter.class,
              description = "Whole satoshis, from 1 to 10000000000.")
          Satoshis amount,
      @Option(
              names = "--note",
              paramLabel = "TEXT",
              description = "For your own records, at most 200 characters.")
          String note,
      @Option(
              names = "--expires",
              paramLabel = "DURATION",
              description = "How long the code works, at most 3650d (default: forever).")
          Duration lifetime) {
    options.create(
        CodeKind.VOUCHER,
        (codes, actor) -> codes.createVoucher(amount.value(), note, lifetime, actor));
  }

  @Command(
      name = "list",
      aliases = "ls",
      mixinStandardHelpOptions = true,
      description = "Lists vouchers, newest first.")
  void list(
      @Mixin CodeOptions options,
      @Option(
              names = "--limit",
              paramLabel = "COUNT",
              defaultValue = "1000",
              description = "Maximum number of rows (default ${DEFAULT-VALUE}).")
          int limit) {
    options.list(CodeKind.VOUCHER, limit);
  }

  @Command(
      name = "revoke",
      mixinStandardHelpOptions = true,
      description = "Revokes a voucher that is not redeemed.")
  void revoke(
      @Mixin CodeOptions options,
      @Parameters(paramLabel = "ID", description = "From 'mandala voucher list'.") long id) {
    options.revoke(CodeKind.VOUCHER, id);
  }
}
