package network.mandala.admin.ledger;

import picocli.CommandLine.Command;

/** The provider's commands about taking payments. */
@Command(
    name = "payments",
    description = "Checks that tenants can pay.",
    subcommands = PaymentsCheckCommand.class)
public final class PaymentsCommand {}
