package network.mandala.bridge;

import network.mandala.bridge.environment.AgentSecrets;
import network.mandala.bridge.pods.ResourceLogs;
import network.mandala.bridge.provider.ProviderReports;
import network.mandala.bridge.provider.ProviderRevenue;
import network.mandala.bridge.route.Routes;
import network.mandala.bridge.v2.AdminResource;
import network.mandala.bridge.v2.AgentResource;
import network.mandala.bridge.v2.BillingResource;
import network.mandala.bridge.v2.CodeResource;
import network.mandala.bridge.v2.DeploymentEvents;
import network.mandala.bridge.v2.DeploymentResource;
import network.mandala.bridge.v2.DomainResource;
import network.mandala.bridge.v2.ExecResource;
import network.mandala.bridge.v2.ExportResource;
import network.mandala.bridge.v2.GitWebhookResource;
import network.mandala.bridge.v2.JoinResource;
import network.mandala.bridge.v2.LogResource;
import network.mandala.bridge.v2.OpenApi;
import network.mandala.bridge.v2.OperationResource;
import network.mandala.bridge.v2.Problem;
import network.mandala.bridge.v2.ProjectResource;
import network.mandala.bridge.v2.ProviderResource;
import network.mandala.bridge.v2.RemovedDataResource;
import network.mandala.bridge.v2.RootResource;
import network.mandala.bridge.v2.StatementResource;
import network.mandala.bridge.v2.TransferResource;
import network.mandala.bridge.v2.V2Access;
import network.mandala.bridge.v2.V2Routes;
import network.mandala.kubernetes.FieldManager;
import network.mandala.tenant.api.Catalog;
import network.mandala.tenant.api.Effect;
import network.mandala.tenant.service.GitWebhooks;
import network.mandala.tenant.service.ProviderCodes;

/** Wires the resources of /v2 and the catalog's operations. Each resource declares its routes. */
final class ApiV2Routes {
  private ApiV2Routes() {}

  static Routes add(Routes routes, Services services, int maxBodyBytes) {
    var client = services.client;
    var store = services.projects;
    var tenants = services.tenants;
    var tokens = services.tokens;
    var clock = services.clock;
    var revenue = new ProviderRevenue(services.ledger, services.ownProjects, clock);
    var v2 = of(routes, services);
    v2.add(
        new RootResource(services.users, services.offers, services.market, OpenApi::document),
        new ProjectResource(store, services.creation, services.removal, services.users, tokens),
        new AdminResource(tenants),
        new JoinResource(store, tenants),
        new AgentResource(store, tenants, new AgentSecrets(client), tokens),
        new ExecResource(
            store,
            tenants,
            services.commands,
            services.actors,
            services.replicas,
            tokens,
            maxBodyBytes),
        new GitWebhookResource(new GitWebhooks(client, FieldManager.BRIDGE, clock), store),
        new DeploymentResource(
            services.deployments, services.deploymentStore, store, tokens, clock),
        new DeploymentEvents(services.deploymentStore, store, services.logs, tokens, clock),
        new RemovedDataResource(tenants),
        new LogResource(new ResourceLogs(client)),
        new DomainResource(services.claims),
        new BillingResource(services.ledger, tokens),
        new TransferResource(tenants, store, services.uploads, tokens, clock),
        new ExportResource(
            tenants, services.actors, services.exportDownloads, services.replicas, tokens, clock),
        new ProviderResource(
            new ProviderReports(client, services.ledger, revenue, services.version, clock),
            store,
            services.ledger,
            client),
        new CodeResource(new ProviderCodes(services.ledger, clock), tokens),
        new StatementResource(services.ledger, revenue, clock));
    for (var endpoint : Catalog.endpoints()) {
      var handler =
          services.unpaid.serving(endpoint, new OperationResource(tenants, endpoint, tokens));
      routes.signed("POST", endpoint.path(":id"), v2.access().like(endpoint.name(), handler));
      if (endpoint.operation().effect() == Effect.READS) {
        routes.reading(endpoint.path(":id"));
      }
    }
    return routes.form("/v2/", Problem::form).tokens("/v2/", services.tokenVerifier::verifyForApi);
  }

  static V2Routes of(Routes routes, Services services) {
    return new V2Routes(
        routes, new V2Access(services.projects, services.providerKeys), services.unpaid);
  }
}
