package network.mandala.bridge;

import java.net.URI;
import network.mandala.bridge.access.AgentSignIns;
import network.mandala.bridge.config.BridgeConfig;
import network.mandala.bridge.console.BrowserSessions;
import network.mandala.bridge.console.ConsoleAddress;
import network.mandala.bridge.console.ConsoleFiles;
import network.mandala.bridge.console.ConsoleHost;
import network.mandala.bridge.console.ConsoleSettings;
import network.mandala.bridge.console.JdbiSignInLinks;
import network.mandala.bridge.console.Passkeys;
import network.mandala.bridge.oauth.Resources;
import network.mandala.bridge.route.RequestPipeline;
import network.mandala.bridge.route.Routes;
import network.mandala.bridge.v2.AgentSignInResource;
import network.mandala.bridge.v2.AllowanceResource;
import network.mandala.bridge.v2.PasskeyResource;
import network.mandala.bridge.v2.Problem;
import network.mandala.bridge.v2.RecentSignIn;
import network.mandala.bridge.v2.SessionResource;
import network.mandala.ledger.database.LedgerDatabase;
import network.mandala.ledger.replay.JdbiReplayCache;

/** Wires the console: its host, and the routes by which browsers sign in. */
final class ConsoleRoutes {
  private final ConsoleSettings settings;
  private final URI bridgeUrl;
  private final ConsoleAddress address;
  private final BrowserSessions sessions;
  private final JdbiSignInLinks links;
  private final AgentSignIns agentSignIns;
  private final Services services;
  private final LedgerDatabase database;

  ConsoleRoutes(
      BridgeConfig config,
      Services services,
      LedgerDatabase database,
      JdbiReplayCache replayCache) {
    this.services = services;
    this.database = database;
    bridgeUrl = config.url();
    settings = config.console();
    address =
        new ConsoleAddress(settings.url(), config.facts().domain(), services.projects::isCached);
    sessions = new BrowserSessions(database, settings.rate(), services.clock);
    links = new JdbiSignInLinks(database, services.clock);
    agentSignIns =
        new AgentSignIns(address, sessions, services.tokens, replayCache, services.clock);
  }

  AgentSignIns agentSignIns() {
    return agentSignIns;
  }

  OAuthRoutes oauth() {
    return new OAuthRoutes(services, new Resources(bridgeUrl), address);
  }

  Routes addTo(Routes routes) {
    var session = new SessionResource(address, sessions, links, services.providerKeys);
    var passkeys =
        new PasskeyResource(
            address, new Passkeys(database, services.tokens, address, services.clock), session);
    var agents = new AgentSignInResource(services.projects, agentSignIns);
    var allowances =
        new AllowanceResource(
            services.projects, services.tenants, agentSignIns, services.tokens, services.clock);
    ApiV2Routes.of(routes, services).add(session, passkeys, agents, allowances);
    return routes
        .sessions(sessions::verify, new RecentSignIn(services.clock))
        .forAnyActor(
            "DELETE /v2/session",
            "GET /v2/sessions",
            "DELETE /v2/sessions/:session",
            "GET /v2/passkeys",
            "DELETE /v2/passkeys/:passkey");
  }

  ConsoleHost around(RequestPipeline api) {
    return new ConsoleHost(address, bridgeUrl, new ConsoleFiles(settings), api, Problem::form);
  }

  void forgetExpired() {
    sessions.forgetExpired();
    links.forgetExpired();
  }
}
