package network.mandala.admin.doctor;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Consumer;
import java.util.function.Supplier;
import network.mandala.admin.doctor.Verdict.Passed;
import network.mandala.admin.doctor.Verdict.Pending;
import network.mandala.cli.console.FailureReport;
import network.mandala.ledger.database.LedgerUnavailable;
import network.mandala.runtime.Pause;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;

/** Looks again until a check passes, its problem has lasted too long, or the time is over. */
record Waiter(InstantSource clock, Instant deadline, Duration pause, Consumer<String> progress) {

  /** Returns what worked. */
  String await(Supplier<Verdict> look) {
    Pending before = null;
    var since = clock.instant();
    while (true) {
      switch (tolerantly(look)) {
        case Passed(var detail) -> {
          return detail;
        }
        case Pending pending -> {
          var now = clock.instant();
          if (before == null || !before.remedy().equals(pending.remedy())) {
            since = now;
          }
          if (!now.isBefore(since.plus(pending.patience()))) {
            throw new CheckFailed(pending.cause(), pending.remedy());
          }
          if (!now.isBefore(deadline)) {
            throw new CheckFailed("Timed out. " + pending.cause(), pending.remedy());
          }
          if (before == null || !before.cause().equals(pending.cause())) {
            progress.accept(pending.cause().lines().findFirst().orElse(""));
          }
          before = pending;
        }
      }
      Pause.sleepOrThrow(pause, () -> new CheckFailed("Interrupted.", Remedies.MORE_TIME));
    }
  }

  private static Verdict tolerantly(Supplier<Verdict> look) {
    try {
      return look.get();
    } catch (LedgerUnavailable e) {
      return new Pending(e.getMessage(), Remedies.LEDGER, Verdict.BRIEFLY);
    } catch (KubernetesClientException e) {
      if (e.getCode() > 0) {
        throw e;
      }
      return new Pending(FailureReport.explain(e), Remedies.API_SERVER, Verdict.BRIEFLY);
    } catch (TenantError e) {
      if (e.code() != ErrorCode.UNAVAILABLE && e.code() != ErrorCode.RATE_LIMITED) {
        throw e;
      }
      return new Pending(e.getMessage(), Remedies.API_SERVER, Verdict.BRIEFLY);
    }
  }
}
