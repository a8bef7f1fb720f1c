package network.mandala.admin.rotation;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.terminal.Failure;

/** A key's Secret, with the record of its rotation. Pure. */
record KeySecret(Secret secret) {
  String name() {
    return secret.getMetadata().getName();
  }

  /** Decoded. */
  Map<String, String> data() {
    var data = new TreeMap<String, String>();
    secret
        .getData()
        .forEach(
            (key, value) -> data.put(key, new String(Base64.getDecoder().decode(value), UTF_8)));
    return data;
  }

  /** 0 unless a rotation is unfinished. */
  int step() {
    var step = annotation(ObjectAnnotations.ROTATION_STEP).orElse("0");
    if (!step.matches("[0-9]")) {
      throw new Failure(
          "Secret %s has an invalid annotation %s: remove it"
              .formatted(name(), ObjectAnnotations.ROTATION_STEP));
    }
    return Integer.parseInt(step);
  }

  /** When a step was last written. */
  Optional<String> rotatedAt() {
    return annotation(ObjectAnnotations.ROTATED_AT);
  }

  /** Differs with each write of a step, and reveals nothing of the key. */
  String revision() {
    return step() + "/" + rotatedAt().orElse("");
  }

  /** Why the command must leave it alone. */
  Optional<String> obstacle() {
    if (annotation(ObjectAnnotations.OVERRIDE_VALUE).isEmpty()) {
      return Optional.of("the key is in a Secret of your own, and its source would overwrite it");
    }
    if (annotation(ObjectAnnotations.OFFLINE_RENDERING).isPresent()) {
      return Optional.of(
          "the chart was rendered without cluster access, and the next sync would put the old key back");
    }
    if (annotation(ObjectAnnotations.ROTATABLE).isEmpty()) {
      return Optional.of("the installed release cannot use rotated keys; upgrade it first");
    }
    return Optional.empty();
  }

  Secret withStep(int step, Map<String, String> data, Instant now) {
    var encoded = new TreeMap<String, String>();
    data.forEach(
        (key, value) ->
            encoded.put(key, Base64.getEncoder().encodeToString(value.getBytes(UTF_8))));
    return new SecretBuilder(secret)
        .withData(encoded)
        .editMetadata()
        .addToAnnotations(ObjectAnnotations.ROTATION_STEP, String.valueOf(step))
        .addToAnnotations(ObjectAnnotations.ROTATED_AT, now.toString())
        .endMetadata()
        .build();
  }

  Secret finished() {
    return new SecretBuilder(secret)
        .editMetadata()
        .removeFromAnnotations(ObjectAnnotations.ROTATION_STEP)
        .endMetadata()
        .build();
  }

  private Optional<String> annotation(String name) {
    return Optional.ofNullable(secret.getMetadata().getAnnotations().get(name));
  }

  @Override
  public String toString() {
    return "KeySecret[" + name() + "]";
  }
}
