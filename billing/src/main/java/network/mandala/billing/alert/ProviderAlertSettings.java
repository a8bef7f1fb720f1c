package network.mandala.billing.alert;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import network.mandala.runtime.config.ConfigReader;

/**
 * Who is told of the installation's own problems.
 *
 * @param rulesFile null: only an unreachable Prometheus is reported
 */
public record ProviderAlertSettings(
    List<String> emails, List<String> webhooks, Path rulesFile, Duration interval) {
  /** Reads the keys below {@code alerts.provider}; problems stay in the reader. */
  public static ProviderAlertSettings read(ConfigReader in, AlertSettings channels) {
    var settings =
        new ProviderAlertSettings(
            in.texts("alerts.provider.emails", "addresses that get the installation's own alerts"),
            in.texts("alerts.provider.webhooks", "URLs that get them"),
            in.pathOrNull("alerts.provider.rulesFile", "Prometheus rule groups, as JSON"),
            in.duration(
                "alerts.provider.interval",
                Duration.ofMinutes(1),
                "how often the rules are evaluated"));
    in.require(
        settings.interval.toMillis() >= 100, "alerts.provider.interval: must be at least 100ms");
    in.require(
        settings.emails.isEmpty() || channels.mail() != null,
        "alerts.provider.emails: needs alerts.mail.host");
    settings.emails.forEach(
        email ->
            MailAddress.problem(email)
                .ifPresent(why -> in.require(false, "alerts.provider.emails: " + why)));
    for (var url : settings.webhooks) {
      try {
        WebhookAddress.problem(URI.create(url), channels.webhooks().plainHttp())
            .ifPresent(why -> in.require(false, "alerts.provider.webhooks: " + why));
      } catch (IllegalArgumentException _) {
        in.require(false, "alerts.provider.webhooks: an entry is not a URL");
      }
    }
    return settings;
  }
}
