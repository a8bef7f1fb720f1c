package network.mandala.bridge;

import network.mandala.bridge.deploy.AgentReleases;
import network.mandala.bridge.environment.AgentSecrets;
import network.mandala.bridge.pods.AgentRestart;
import network.mandala.bridge.pods.ResourceLogs;
import network.mandala.bridge.route.Routes;
import network.mandala.bridge.v2.AdminResource;
import network.mandala.bridge.v2.AgentResource;
import network.mandala.bridge.v2.BillingResource;
import network.mandala.bridge.v2.DeploymentEvents;
import network.mandala.bridge.v2.DeploymentResource;
import network.mandala.bridge.v2.DomainResource;
import network.mandala.bridge.v2.ExecResource;
import network.mandala.bridge.v2.LogResource;
import network.mandala.bridge.v2.Problem;
import network.mandala.bridge.v2.ProjectResource;
import network.mandala.bridge.v2.RemovedDataResource;
import network.mandala.bridge.v2.RootResource;
import network.mandala.bridge.v2.V2Access;

/** The routes of /v2. A test checks that openapi.json lists the same ones. */
final class ApiV2Routes {
  private static final String API = "/v2";
  private static final String PROJECTS = API + "/projects";
  private static final String PROJECT = PROJECTS + "/:id";
  private static final String ADMIN = PROJECT + "/admins/:key";
  private static final String DEPLOYMENTS = PROJECT + "/deployments";
  private static final String DEPLOYMENT = DEPLOYMENTS + "/:deployment";
  private static final String DOMAIN = PROJECT + "/domains/:host";
  private static final String AGENTS = PROJECT + "/agents";
  private static final String AGENT = AGENTS + "/:agent";
  private static final String REMOVED = PROJECT + "/removed-data";
  private static final String COMMAND = AGENT + "/exec/:command";

  private ApiV2Routes() {}

  static Routes add(Routes routes, Services services, int maxBodyBytes) {
    var client = services.client;
    var store = services.projects;
    var tokens = services.tokens;
    var clock = services.clock;
    var access = new V2Access(store);
    var root = new RootResource(services.users);
    var projects =
        new ProjectResource(store, services.creation, services.removal, services.users, tokens);
    var admins = new AdminResource(store);
    var restart = new AgentRestart(client, store, clock);
    var agents =
        new AgentResource(
            store, restart, new AgentReleases(client), new AgentSecrets(client), tokens);
    var exec =
        new ExecResource(store, client, services.commands, services.replicas, tokens, maxBodyBytes);
    var deployments =
        new DeploymentResource(
            services.deployments, services.deploymentStore, store, tokens, clock);
    var events =
        new DeploymentEvents(services.deploymentStore, store, services.logs, tokens, clock);
    var removed = new RemovedDataResource(client);
    var logs = new LogResource(new ResourceLogs(client));
    var domains = new DomainResource(services.claims);
    var billing = new BillingResource(services.ledger, tokens);

    return routes
        .form(API + "/", Problem::form)
        .open("GET", API + "/openapi.json", RootResource::document)
        .open("GET", API + "/problems/:type", RootResource::problem)
        .signed("PUT", API + "/registration", root::register)
        .signed("POST", PROJECTS, projects::create)
        .signed("GET", PROJECTS, projects::list)
        .signed("GET", PROJECT, access.reader(projects::get))
        .signed("DELETE", PROJECT, access.owner(projects::delete))
        .signed("GET", PROJECT + "/admins", access.reader(admins::list))
        .signed("PUT", ADMIN, access.admin(admins::put))
        .signed("DELETE", ADMIN, access.admin(admins::delete))
        .signed("GET", AGENTS, access.reader(agents::list))
        .signed("GET", AGENT, access.reader(agents::get))
        .signed("POST", AGENT + "/restart", access.admin(agents::restart))
        .signed("POST", AGENT + "/rollback", access.admin(agents::rollback))
        .signed("POST", AGENT + "/secrets", access.admin(agents::keepSecrets))
        .signed("GET", AGENT + "/build-log", access.reader(agents::buildLog))
        .signed("POST", AGENT + "/exec", access.admin(exec::start))
        .signed("POST", COMMAND + "/input", access.admin(exec::input))
        .open("POST", COMMAND + "/passed-input", exec::passedInput)
        .open("GET", COMMAND + "/events", exec::events)
        // Starting a command is audited; its input is not.
        .reading(COMMAND + "/input")
        .signed("DELETE", AGENT, access.admin(agents::delete))
        .signed("GET", REMOVED, access.reader(removed::list))
        .signed("POST", REMOVED + "/restore", access.admin(removed::restore))
        .signed("POST", REMOVED + "/purge", access.admin(removed::purge))
        .signed("POST", DEPLOYMENTS, access.admin(deployments::create))
        .signed("GET", DEPLOYMENTS, access.reader(deployments::list))
        .signed("GET", DEPLOYMENT, access.reader(deployments::get))
        .open("GET", DEPLOYMENT + "/events", events::stream)
        .signed("GET", PROJECT + "/logs", access.reader(logs::get))
        .signed("GET", PROJECT + "/domains", access.reader(domains::list))
        .signed("PUT", DOMAIN, access.admin(domains::put))
        .signed("DELETE", DOMAIN, access.admin(domains::delete))
        .signed("GET", PROJECT + "/balance", access.reader(billing::balance))
        .signed("GET", PROJECT + "/billing", access.reader(billing::entries));
  }
}
