package network.mandala.bridge.model;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.util.List;
import java.util.function.Supplier;
import network.mandala.crds.project.Namespaces;
import network.mandala.crds.runner.Runner;
import network.mandala.ledger.apikey.ApiKeys;
import network.mandala.tenant.api.Models;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.request.ChatMessage;
import network.mandala.tenant.api.view.ChatAnswer;
import network.mandala.tenant.api.view.ModelView;

/** The installation's models. Thread-safe. */
public final class GatewayModels implements AutoCloseable {
  private final KubernetesClient client;
  private final ModelSettings settings;
  private final GatewayChat chat;

  public GatewayModels(KubernetesClient client, ModelSettings settings, ApiKeys keys, Clock clock) {
    this.client = client;
    this.settings = settings;
    chat = new GatewayChat(settings.gatewayUrl(), keys, clock);
  }

  /** Those that every project can call. */
  public List<ModelView> shared() {
    return ModelTable.of(List.of(), runners(settings.sharedProjects()));
  }

  /**
   * @param account the project's ID in the ledger, asked for only to pay
   */
  public Models of(String project, Supplier<String> account) {
    return new Models() {
      @Override
      public List<ModelView> list() {
        return settings.sharedProjects().contains(project)
            ? shared()
            : ModelTable.of(runners(List.of(project)), runners(settings.sharedProjects()));
      }

      @Override
      public ChatAnswer chat(String model, List<ChatMessage> messages, Integer maxTokens) {
        if (settings.gatewayUrl() == null) {
          throw new TenantError(ErrorCode.NOT_OFFERED, "this provider has no gateway for models");
        }
        return chat.ask(account.get(), model, messages, maxTokens);
      }
    };
  }

  private List<Runner> runners(List<String> projects) {
    return settings.gatewayUrl() == null
        ? List.of()
        : projects.stream().flatMap(project -> runners(project).stream()).toList();
  }

  /** The bridge has no rights in a project that does not exist yet. */
  private List<Runner> runners(String project) {
    try {
      return client
          .resources(Runner.class)
          .inNamespace(Namespaces.ofProject(project))
          .list()
          .getItems();
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
        throw e;
      }
      return List.of();
    }
  }

  @Override
  public void close() {
    chat.close();
  }
}
