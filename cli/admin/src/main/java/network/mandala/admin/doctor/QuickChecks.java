package network.mandala.admin.doctor;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import javax.net.ssl.SSLContext;
import network.mandala.terminal.Console;
import network.mandala.terminal.Failure;

/** The checks that take about a minute. They build nothing, and order no certificate. */
public final class QuickChecks {
  static final List<Check> ALL = List.of(Check.VOLUME, Check.ISOLATION);

  /** A new node first pulls the image of Node.js. */
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private QuickChecks() {}

  /** For the end of an installation, so whatever goes wrong is in the report and is not thrown. */
  public static Report run(KubernetesClient client, String namespace, Console console) {
    try {
      var installation = Installation.load(client, namespace);
      return new Doctor(
              client,
              installation,
              new Caller.Provider(),
              SSLContext.getDefault(),
              console,
              InstantSource.system())
          .run(ALL, TIMEOUT);
    } catch (IOException | NoSuchAlgorithmException | RuntimeException e) {
      return Report.of(
          List.of(
              new Finding(
                  "project", Finding.Result.FAILED, Failure.words(e), Remedies.API_SERVER)));
    }
  }
}
