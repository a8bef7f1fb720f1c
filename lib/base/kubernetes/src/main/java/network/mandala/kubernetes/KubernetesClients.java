package network.mandala.kubernetes;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;

/** Creates clients that fail within seconds when the API server is down, instead of minutes. */
public final class KubernetesClients {
  private static final int REQUEST_TIMEOUT_MILLIS = 10_000;
  private static final int RETRIES = 2;

  private KubernetesClients() {}

  /** Uses the pod's service account, or the current kubeconfig context outside a cluster. */
  public static KubernetesClient create() {
    return create(new KubernetesSerialization());
  }

  public static KubernetesClient create(KubernetesSerialization serialization) {
    return builder(serialization).build();
  }

  /** The interceptor sees each request, and each retry of one. */
  public static KubernetesClient create(
      KubernetesSerialization serialization, Interceptor interceptor) {
    return builder(serialization)
        .withHttpClientBuilderConsumer(http -> http.addOrReplaceInterceptor("own", interceptor))
        .build();
  }

  private static KubernetesClientBuilder builder(KubernetesSerialization serialization) {
    var config = Config.autoConfigure(null);
    config.setRequestTimeout(REQUEST_TIMEOUT_MILLIS);
    config.setRequestRetryBackoffLimit(RETRIES);
    return new KubernetesClientBuilder()
        .withConfig(config)
        .withKubernetesSerialization(serialization);
  }
}
