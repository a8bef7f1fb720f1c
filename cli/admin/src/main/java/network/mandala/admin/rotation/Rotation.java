package network.mandala.admin.rotation;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import network.mandala.terminal.Console;
import network.mandala.terminal.Failure;

/** Runs the steps of a rotation, from the last one that its Secret records. */
record Rotation(
    KubernetesClient client,
    SecretReaders readers,
    Duration timeout,
    Console console,
    InstantSource clock) {

  KeySecret run(KeySecret start, List<Step> steps) throws InterruptedException {
    var secret = start;
    if (secret.step() > steps.size()) {
      throw new Failure("another release began this rotation: finish it with that one");
    }
    for (int number = Math.max(1, secret.step()); number <= steps.size(); number++) {
      var step = steps.get(number - 1);
      if (secret.step() < number) {
        step.before().run();
        secret = write(secret.withStep(number, step.edit().apply(secret.data()), clock.instant()));
      }
      console.progress("step %d of %d: %s".formatted(number, steps.size(), step.description()));
      step.after().run();
      if (step.restart() == Step.Restart.READERS) {
        console.progress("restarting " + String.join(", ", readers.names()));
        readers.restart(secret.revision(), timeout);
      }
    }
    return write(secret.finished());
  }

  /** Only if nobody has changed it since it was read, so that two runs never make two keys. */
  private KeySecret write(Secret secret) {
    try {
      return new KeySecret(client.resource(secret).update());
    } catch (KubernetesClientException e) {
      if (e.getCode() == HttpURLConnection.HTTP_CONFLICT) {
        throw new Failure(
            "Secret %s was changed meanwhile, by an upgrade or another rotation: see mandala rotate --list"
                .formatted(secret.getMetadata().getName()),
            e);
      }
      throw e;
    }
  }
}
