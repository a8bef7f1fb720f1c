package network.mandala.cli.payment;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.mandala.accounting.money.Address;
import network.mandala.accounting.money.Network;
import network.mandala.cli.connection.DefaultProject;
import network.mandala.cli.connection.NamespaceOption;
import network.mandala.cli.connection.Target;
import network.mandala.cli.connection.TargetOption;
import network.mandala.cli.console.TimeoutOption;
import network.mandala.cli.follow.Polling;
import network.mandala.cli.remote.NoKey;
import network.mandala.tenant.api.Invoices;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.view.DepositView;
import network.mandala.tenant.api.view.InvoiceView;
import network.mandala.tenant.service.progress.Progress;
import network.mandala.terminal.Console;
import network.mandala.terminal.Failure;
import network.mandala.terminal.OutputOption;
import network.mandala.text.ShellWords;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Shows how a project is paid, pays it if asked to, and waits for the credit. */
@Command(
    name = "topup",
    description =
        "Shows the address that tops up a project, also another's, and waits for the credit.")
public final class TopUpCommand implements Runnable {

  private static final Duration PAUSE = Duration.ofSeconds(2);

  /** Allows for the payer's clock, and for a payment that is on its way at the expiry. */
  private static final Duration GRACE = Duration.ofMinutes(1);

  @Spec private CommandSpec command;
  @Mixin private OutputOption output;
  @Mixin private TargetOption place;
  @Mixin private NamespaceOption namespace;
  @Mixin private TimeoutOption timeout = new TimeoutOption("2h");

  @Parameters(
      arity = "0..1",
      paramLabel = "PROJECT",
      description = "Your project, or the ID of anybody's (default: $MANDALA_PROJECT).")
  private String project;

  @Option(names = "--no-wait", description = "Do not wait for the credit.")
  private boolean noWait;

  @Option(
      names = "--txid",
      paramLabel = "ID",
      description = "Look up a payment that was already sent, and wait for it.")
  private String txid;

  @Option(
      names = "--wallet",
      paramLabel = "SATOSHIS",
      converter = AmountConverter.class,
      description = "Pay this amount with the BRC-100 wallet on this machine.")
  private Long byWallet;

  @Option(
      names = "--wallet-url",
      paramLabel = "URL",
      defaultValue = "http://localhost:3321",
      description = "Where that wallet listens (default ${DEFAULT-VALUE}).")
  private URI walletUrl;

  @Option(
      names = "--lightning",
      paramLabel = "SATOSHIS",
      converter = AmountConverter.class,
      description = "Show a Lightning invoice that buys this much balance.")
  private Long byLightning;

  @Option(
      names = "--play-money",
      paramLabel = "SATOSHIS",
      converter = AmountConverter.class,
      description = "Pay this amount with play money, which only a local cluster takes.")
  private Long byPlayMoney;

  @Override
  public void run() {
    checkUsage();
    var name =
        Optional.ofNullable(project)
            .or(() -> DefaultProject.find(command))
            .orElseThrow(
                () ->
                    new ParameterException(
                        command.commandLine(), "Name a project, or set MANDALA_PROJECT"));
    var console = output.console();
    Target target;
    try {
      target = place.open(namespace.name(), _ -> {});
    } catch (Failure e) {
      if (byLightning != null || !(e.getCause() instanceof NoKey noKey)) {
        throw e;
      }
      payToAddress(Payee.findAsAnybody(noKey.bridge(), name, console), console);
      return;
    }
    try (target) {
      if (byLightning != null) {
        try {
          payInvoice(name, target.project(name).invoices(), console);
        } catch (TenantError e) {
          throw Payee.withContact(e, target, name);
        }
      } else {
        payToAddress(Payee.find(target, name, console), console);
      }
    }
  }

  private void checkUsage() {
    var line = command.commandLine();
    if (Stream.of(txid, byWallet, byLightning, byPlayMoney).filter(Objects::nonNull).count() > 1) {
      throw new ParameterException(
          line, "Use only one of --txid, --wallet, --lightning and --play-money");
    }
    if (txid != null && !LocalWallet.TXID.matcher(txid.strip()).matches()) {
      throw new ParameterException(
          line, "--txid takes 64 hexadecimal digits: copy them from your wallet's history");
    }
  }

  private void payToAddress(Payee payee, Console console) {
    String awaited = null;
    if (byPlayMoney != null) {
      if (!payee.first().playMoney()) {
        throw new Failure(
            "this provider takes no play money, which only a local cluster does: leave out --play-money");
      }
      awaited = payee.deposits().payPlayMoney(byPlayMoney);
      console.progress(
          "paid %d sat of play money to %s".formatted(byPlayMoney, payee.first().address()));
    } else if (byWallet != null) {
      var address = checked(payee.first());
      console.progress("approve %d sat to %s in your wallet".formatted(byWallet, address));
      awaited = new LocalWallet(walletUrl).pay(address, byWallet);
      console.progress("the wallet has sent transaction " + awaited + ": do not pay again");
    } else if (txid != null) {
      awaited = txid.strip().toLowerCase(Locale.ROOT);
    } else if (payee.first().playMoney()) {
      console.piece(playInstructions(payee));
    } else {
      console.piece(instructions(payee.name(), checked(payee.first())));
    }
    var wait = new DepositWait(payee.first(), awaited);
    var seen =
        awaited == null || byPlayMoney != null ? payee.first() : notice(payee, awaited, console);
    // Nobody else pays with play money, and the next command needs this terminal.
    boolean waits = !noWait && (awaited != null || !seen.playMoney());
    if (waits && wait.findCredit(seen).isEmpty()) {
      seen = follow(console, payee.deposits()::deposit, wait::judge);
    }
    var view = TopUpView.of(payee.name(), seen, wait);
    console.answer(view::text, view);
  }

  private static Address checked(DepositView deposit) {
    if (deposit.playMoney()) {
      throw new Failure(
          "this local cluster takes no real coins, so nothing was paid: use --play-money instead of --wallet");
    }
    try {
      return Address.parse(String.valueOf(deposit.address()));
    } catch (IllegalArgumentException e) {
      throw new Failure("the provider named an address that cannot be paid: " + e.getMessage(), e);
    }
  }

  private String playInstructions(Payee payee) {
    var remote = command.commandLine().getParseResult().matchedOption("--remote");
    return """
        PLAY MONEY: this is a local cluster, and it takes no real coins. Project %s has the address

          %s

        Pay it with: mandala project topup %1$s --play-money 1000000%s
        """
        .formatted(
            ShellWords.quote(payee.name()),
            payee.first().address(),
            remote == null ? "" : " --remote " + String.join(" ", remote.originalStringValues()));
  }

  private String instructions(String name, Address address) {
    return """
        %s
        Send any amount of %s to this address to top up project %s:

          %s

        Scan the code from within a BSV wallet. It takes only Bitcoin SV. BTC or BCH that is sent there is lost.
        """
        .formatted(
            qrCode(address.toString()),
            address.network() == Network.TEST ? "testnet BSV" : "BSV",
            name,
            address);
  }

  /** A notice only speeds things up, so only what is wrong with a typed ID ends the command. */
  private DepositView notice(Payee payee, String transaction, Console console) {
    try {
      return payee.deposits().notice(transaction);
    } catch (TenantError e) {
      if (byWallet == null && (e.code() == ErrorCode.INVALID || e.code() == ErrorCode.NOT_FOUND)) {
        throw e;
      }
      console.progress("the provider will find the transaction by watching the address");
      return payee.first();
    }
  }

  private void payInvoice(String name, Invoices invoices, Console console) {
    var invoice = invoices.create(byLightning);
    var request = invoice.paymentRequest();
    var terms =
        "%d Bitcoin sat buy %d sat for project %s, until %s"
            .formatted(invoice.btcSatoshis(), invoice.satoshis(), name, invoice.expiresAt());
    // Capital letters make a smaller code.
    console.piece(qrCode(("lightning:" + request).toUpperCase(Locale.ROOT)) + "\n");
    if (noWait) {
      console.answer(() -> request + "\n\n" + terms, invoice);
      return;
    }
    console.progress(terms + ":\n" + request);
    var paid = follow(console, () -> invoices.get(invoice.id()), TopUpCommand::judge);
    console.answer(() -> "credited %d sat to project %s".formatted(paid.satoshis(), name), paid);
  }

  private static Progress judge(InvoiceView invoice) {
    if (invoice.paid()) {
      return new Progress.Arrived();
    }
    return Instant.now().isAfter(Instant.parse(invoice.expiresAt()).plus(GRACE))
        ? new Progress.Stuck("the invoice has expired unpaid: repeat the command for a new one")
        : new Progress.Underway("waiting for the invoice to be paid");
  }

  /** Asks less often than for a deployment, because this wait takes many minutes. */
  private <T> T follow(Console console, Supplier<T> look, Function<T, Progress> judge) {
    return new Polling(console)
        .follow(
            () -> {
              LockSupport.parkNanos(PAUSE.toNanos());
              return look.get();
            },
            judge,
            timeout.duration());
  }

  private String qrCode(String text) {
    return TerminalQrCode.of(text, command.commandLine().getColorScheme().ansi());
  }
}
