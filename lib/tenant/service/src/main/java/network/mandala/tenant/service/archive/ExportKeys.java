package network.mandala.tenant.service.archive;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mandala.http.Json;

/**
 * What the exports of one schedule need and nobody is shown. It is an entry of a Secret, under the
 * agent's name.
 *
 * @param owner who has set the schedule, which works only while they may export
 * @param bucket the variables of its settings
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record ExportKeys(String owner, Map<String, String> bucket, String passphrase) {
  /** One for each project, because the bridge may read Secrets only by name. */
  public static final String SECRET = "mandala-exports";

  /** Empty also for a malformed one. */
  public static Optional<ExportKeys> load(KubernetesClient client, String namespace, String agent) {
    var entry =
        Optional.ofNullable(client.secrets().inNamespace(namespace).withName(SECRET).get())
            .map(secret -> secret.getData().get(agent));
    try {
      return entry.isEmpty()
          ? Optional.empty()
          : Optional.ofNullable(
                  Json.PLAIN.readValue(Base64.getDecoder().decode(entry.get()), ExportKeys.class))
              .filter(
                  it -> Stream.of(it.owner, it.bucket, it.passphrase).allMatch(Objects::nonNull));
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  /** As the Secret's data has it. */
  public String entry() {
    return Base64.getEncoder().encodeToString(Json.bytes(this));
  }

  /** A bucket's server may quote a key in its refusal. */
  public String redact(String text) {
    var hidden = text;
    for (var name : List.of("S3_SECRET_ACCESS_KEY", "S3_ACCESS_KEY_ID")) {
      var key = Pattern.quote(String.valueOf(bucket.get(name)).strip());
      hidden = hidden.replaceAll("(?<![A-Za-z0-9])" + key + "(?![A-Za-z0-9])", "***");
    }
    return hidden;
  }

  @Override
  public String toString() {
    return "***";
  }
}
