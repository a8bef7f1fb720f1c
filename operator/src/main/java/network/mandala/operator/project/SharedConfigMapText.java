package network.mandala.operator.project;

import io.fabric8.kubernetes.api.model.ConfigMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import network.mandala.kubernetes.tenant.ProjectCopy;

/**
 * Deduplicates the data of cached ConfigMaps. Each project has a copy of the trust bundle, up to
 * 200 KB, so a thousand projects would need 200 MB. Thread-safe.
 */
final class SharedConfigMapText implements Consumer<ConfigMap> {

  private final AtomicReference<Map<String, String>> last = new AtomicReference<>(Map.of());

  @Override
  public void accept(ConfigMap configMap) {
    var data = configMap.getData();
    if (data.containsKey(ProjectCopy.PROJECT)) {
      return;
    }
    configMap.setData(last.updateAndGet(known -> Objects.equals(known, data) ? known : data));
  }
}
