package network.mandala.source.detect;

import java.util.Map;
import network.mandala.plan.Found;

/** Joins what two readers say of one service: stated wins over read, and read over guessed. */
public final class Precedence {
  private Precedence() {}

  /** Of two values with the same origin, that of {@code said} wins. Collections are joined. */
  public static ServiceFacts apply(ServiceFacts said, ServiceFacts known) {
    return known.with(
        merged -> {
          merged.image = said.image().over(merged.image);
          merged.user = said.user().over(merged.user);
          merged.directory = said.directory().over(merged.directory);
          merged.dockerfile = said.dockerfile().over(merged.dockerfile);
          merged.target = said.target().over(merged.target);
          merged.buildCommand = said.buildCommand().over(merged.buildCommand);
          merged.command = said.command().over(merged.command);
          merged.entrypoint = said.entrypoint().over(merged.entrypoint);
          merged.arguments = said.arguments().over(merged.arguments);
          merged.release = said.release().over(merged.release);
          merged.schedule = said.schedule().over(merged.schedule);
          merged.healthCheck = said.healthCheck().over(merged.healthCheck);
          merged.published = said.published().over(merged.published);
          merged.worker = said.worker().over(merged.worker);
          merged.memoryMebibytes = said.memoryMebibytes().over(merged.memoryMebibytes);
          merged.volumeGibibytes = said.volumeGibibytes().over(merged.volumeGibibytes);
          merged.pod = said.pod().over(merged.pod);
          merged.firstAccess = said.firstAccess().over(merged.firstAccess);
          merge(said.volumes(), merged.volumes);
          // A volume keeps the name that the source gives it.
          merged.volumes.replaceAll(
              (folder, volume) ->
                  volume.value().name().isEmpty()
                      ? volume.with(known.volumes().getOrDefault(folder, volume).value())
                      : volume);
          merge(said.environment(), merged.environment);
          merge(said.generated(), merged.generated);
          merge(said.buildVariables(), merged.buildVariables);
          merge(said.needs(), merged.needs);
          merge(said.ports(), merged.ports);
          merged.localPorts.addAll(said.localPorts());
          merged.hostNames.addAll(said.hostNames());
        });
  }

  private static <K, V> void merge(Map<K, Found<V>> said, Map<K, Found<V>> known) {
    said.forEach((key, value) -> known.merge(key, value, (old, _) -> value.over(old)));
  }
}
