package network.mandala.images.training;

import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Only the usage text, for a program whose start time nobody waits for. */
public final class UsageTraining implements Training {
  @Override
  public List<String> arguments() {
    return List.of("--help");
  }

  @Override
  public Map<String, String> environment() {
    return Map.of();
  }

  @Override
  public void awaitEnd(Process process) throws InterruptedException {
    process.waitFor(5, TimeUnit.MINUTES);
  }

  @Override
  public void close() {
    // Nothing of it runs.
  }
}
