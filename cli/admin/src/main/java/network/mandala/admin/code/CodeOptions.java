package network.mandala.admin.code;

import java.time.Clock;
import java.util.function.BiFunction;
import network.mandala.admin.ledger.LedgerOption;
import network.mandala.cli.console.Table;
import network.mandala.ledger.code.CodeKind;
import network.mandala.tenant.api.view.CodeView;
import network.mandala.tenant.kubeconfig.LedgerAccess;
import network.mandala.tenant.service.ProviderCodes;
import network.mandala.terminal.Failure;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Mixin;

/** What the commands for invitations and vouchers have in common. */
final class CodeOptions {
  private static final int MOST_ROWS = 100_000;

  @Mixin private OutputOption output;
  @Mixin private LedgerOption ledger;

  /** Prints the code alone on standard output, for scripts. */
  void create(CodeKind kind, BiFunction<ProviderCodes, String, CodeView> create) {
    ledger.use(
        access -> {
          var made = create.apply(codes(access), access.actor());
          var console = output.console();
          if (made.code() == null) {
            console.answer(
                () -> "invitation %d admits the key %s".formatted(made.id(), made.usedBy()), made);
            return;
          }
          console.progress(
              "%s %d can be used once%s: keep its code, it is not shown again"
                  .formatted(
                      kind.word(),
                      made.id(),
                      made.expiresAt() == null ? "" : " until " + made.expiresAt()));
          console.answer(made::code, made);
        });
  }

  void list(CodeKind kind, int limit) {
    if (limit < 1 || limit > MOST_ROWS) {
      throw new Failure("--limit must be from 1 to " + MOST_ROWS);
    }
    ledger.use(
        access -> {
          var codes = codes(access).list(kind, Long.MAX_VALUE, limit);
          var table = new Table("ID", "STATE", "CREATED", "EXPIRES", "USED BY", "NOTE");
          codes.forEach(
              code ->
                  table.row(
                      Long.toString(code.id()),
                      code.state(),
                      code.createdAt(),
                      code.expiresAt(),
                      code.usedBy(),
                      code.note()));
          if (kind == CodeKind.VOUCHER) {
            table.with(Table.Column.of("SATOSHIS", codes, code -> code.satoshis().toString()));
          }
          output.console().answer(table::toString, codes);
        });
  }

  void revoke(CodeKind kind, long id) {
    ledger.use(
        access ->
            output
                .console()
                .answer(
                    () -> "%s %d is revoked".formatted(kind.word(), id),
                    codes(access).revoke(kind, id)));
  }

  private static ProviderCodes codes(LedgerAccess access) {
    return new ProviderCodes(access.ledger(), Clock.systemUTC());
  }
}
