package network.mandala.bridge;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import network.mandala.bridge.audit.AuditLog;
import network.mandala.bridge.config.BridgeConfig;
import network.mandala.bridge.config.BridgeSecrets;
import network.mandala.bridge.console.BrowserSessions;
import network.mandala.bridge.console.ConsoleAddress;
import network.mandala.bridge.deploy.DeployedAgents;
import network.mandala.bridge.deploy.DeploymentApplier;
import network.mandala.bridge.deploy.Deployments;
import network.mandala.bridge.deploy.JdbiDeployments;
import network.mandala.bridge.deploy.UploadAddress;
import network.mandala.bridge.domain.AgentDomains;
import network.mandala.bridge.domain.DomainClaims;
import network.mandala.bridge.domain.JdbiDomains;
import network.mandala.bridge.environment.Environments;
import network.mandala.bridge.environment.ProjectKeys;
import network.mandala.bridge.exec.Commands;
import network.mandala.bridge.exec.ReplicaForwarder;
import network.mandala.bridge.export.ExportDownloads;
import network.mandala.bridge.export.Exports;
import network.mandala.bridge.info.MarketClient;
import network.mandala.bridge.info.Offers;
import network.mandala.bridge.limit.Rate;
import network.mandala.bridge.log.JdbiProjectLogs;
import network.mandala.bridge.model.GatewayModels;
import network.mandala.bridge.oauth.Grants;
import network.mandala.bridge.oauth.McpCallers;
import network.mandala.bridge.payment.TenantInvoices;
import network.mandala.bridge.project.IdempotentCreation;
import network.mandala.bridge.project.JdbiNewProjects;
import network.mandala.bridge.project.JdbiProjectHoldings;
import network.mandala.bridge.project.JdbiServiceLinks;
import network.mandala.bridge.project.JdbiUnfinishedProjects;
import network.mandala.bridge.project.ProjectBalances;
import network.mandala.bridge.project.ProjectCreation;
import network.mandala.bridge.project.ProjectReadiness;
import network.mandala.bridge.project.ProjectRemoval;
import network.mandala.bridge.project.ProjectRows;
import network.mandala.bridge.project.ProjectStore;
import network.mandala.bridge.project.RefusedKeys;
import network.mandala.bridge.project.SignUp;
import network.mandala.bridge.project.UnfundedProjectQuota;
import network.mandala.bridge.project.UnpaidExpiry;
import network.mandala.bridge.project.UnpaidLimit;
import network.mandala.bridge.project.UnpaidProjects;
import network.mandala.bridge.session.SignedTokens;
import network.mandala.bridge.settings.ProjectFunding;
import network.mandala.bridge.template.ProviderTemplates;
import network.mandala.bridge.tenant.ActorCheck;
import network.mandala.bridge.tenant.ApiV1State;
import network.mandala.bridge.tenant.BridgeInstallation;
import network.mandala.bridge.tenant.CredentialSweep;
import network.mandala.bridge.tenant.Tenants;
import network.mandala.bridge.tenant.TokenVerifier;
import network.mandala.bridge.upload.ProjectRegistry;
import network.mandala.bridge.upload.UploadAuthorizer;
import network.mandala.bridge.upload.Uploads;
import network.mandala.bridge.user.CachedUsers;
import network.mandala.bridge.user.JdbiUsers;
import network.mandala.bridge.user.Users;
import network.mandala.domain.NameServers;
import network.mandala.domain.ProofSearch;
import network.mandala.identity.PrivateKey;
import network.mandala.identity.bsv.WalletKey;
import network.mandala.kubernetes.FieldManager;
import network.mandala.ledger.Ledger;
import network.mandala.ledger.change.JdbiChanges;
import network.mandala.ledger.code.JdbiCodes;
import network.mandala.ledger.database.LedgerDatabase;
import network.mandala.tenant.api.request.TenantRole;
import network.mandala.tenant.service.AddressLabels;
import network.mandala.tenant.service.JdbiTokens;
import network.mandala.tenant.service.TenantService;
import network.mandala.tenant.service.exec.PodSession;
import network.mandala.tenant.service.inspection.InspectionLimit;
import network.mandala.tenant.service.statement.Issuer;
import network.mandala.wallet.lightning.LightningTopUps;
import network.mandala.wallet.spend.Fundings;

/** The stores and operations that both API versions and the background tasks share. */
final class Services implements AutoCloseable {
  /** Shorter than the timeout of common proxies. */
  private static final Duration REMOVAL_WAIT = Duration.ofSeconds(45);

  final KubernetesClient client;
  final Clock clock;
  final Set<String> providerKeys;
  final List<String> ownProjects;
  final String version;
  final RefusedKeys refusedKeys;
  final Ledger ledger;
  final SignedTokens tokens;
  final Users users;
  final AuditLog audit;
  final JdbiProjectLogs logs;
  final ProjectStore projects;
  final JdbiNewProjects newProjects;
  final JdbiUnfinishedProjects unfinishedProjects;
  final IdempotentCreation creation;
  final UnpaidProjects unpaid;
  final UnpaidExpiry expiry;
  final ProjectRemoval removal;
  final ProjectFunding funding;
  final JdbiServiceLinks links;
  final JdbiDomains domains;
  final DomainClaims claims;
  final Environments environments;
  final DeployedAgents agents;
  final JdbiDeployments deploymentStore;
  final Deployments deployments;
  final DeploymentApplier applier;
  final Uploads uploads;
  final GatewayModels models;
  final Offers offers;
  final MarketClient market;
  final ProviderTemplates templates;
  final Commands commands;
  final Exports exports;
  final ExportDownloads exportDownloads;
  final LightningTopUps lightning;
  final Tenants tenants;
  final TokenVerifier tokenVerifier;
  final Grants grants;
  final McpCallers mcpCallers;
  final ActorCheck actors;
  final CredentialSweep credentials;
  final ReplicaForwarder replicas;

  /** Returns when the project cache has synced. */
  Services(
      BridgeConfig config,
      BridgeSecrets secrets,
      KubernetesClient client,
      LedgerDatabase database,
      Clock clock) {
    this.client = client;
    this.clock = clock;
    providerKeys = config.providerKeys();
    ownProjects = config.ownProjects();
    version = config.facts().version();
    refusedKeys = new RefusedKeys(config.refusedKeys());
    var random = new SecureRandom();
    ledger = Ledger.on(database, clock);
    tokens = new SignedTokens(secrets.sessions());
    users = new CachedUsers(new JdbiUsers(database));
    audit = new AuditLog(new JdbiChanges(database), clock);
    logs = new JdbiProjectLogs(database, clock);

    projects = ProjectStore.watch(client, refusedKeys);
    tokenVerifier = new TokenVerifier(projects, new JdbiTokens(database, clock), client, clock);
    grants = new Grants(ledger, projects, tokenVerifier, clock);
    mcpCallers = new McpCallers(grants, tokenVerifier, config.url());
    var sessions = new BrowserSessions(database, Rate.UNLIMITED, clock);
    actors = new ActorCheck(projects, tokenVerifier, sessions);
    credentials = new CredentialSweep(client, projects, ledger, clock);
    newProjects = new JdbiNewProjects(database);
    var quota =
        new UnfundedProjectQuota(config.mostFreeProjects(), config.freeBalance(), newProjects);
    var signUp =
        new SignUp(
            config.signUp(),
            config.freeBalance(),
            config.providerKeys(),
            new JdbiCodes(database, clock, refusedKeys.keys()));
    var unpaidLimit =
        new UnpaidLimit(
            config.signUp().mostUnpaid(),
            config.signUp().unpaidLifetime(),
            projects::unpaid,
            clock);

    unpaid = new UnpaidProjects(projects, new ProjectBalances(ledger.accounts()), unpaidLimit);
    expiry =
        new UnpaidExpiry(
            projects,
            config.signUp().unpaidLifetime(),
            new JdbiProjectHoldings(database)::any,
            clock);
    var fundings = new Fundings(database, config.wallet().funding());
    funding = new ProjectFunding(new ProjectKeys(client), projects, fundings, random);
    unfinishedProjects =
        new JdbiUnfinishedProjects(
            database, config.signUp().readyTimeout().plus(ProjectReadiness.RETRY_AFTER));
    var steps =
        new ProjectCreation(
            projects, logs, signUp, quota, unpaidLimit, funding, new AddressLabels(database));
    creation = new IdempotentCreation(steps, projects, unfinishedProjects, random);
    links = new JdbiServiceLinks(database);

    domains = new JdbiDomains(database, clock);
    var agentDomains = new AgentDomains(client, projects, domains);
    var proofs = new ProofSearch(NameServers.of(config.dns().servers(), config.dns().timeout()));
    claims = new DomainClaims(proofs, domains, agentDomains, config.facts().domain());

    environments = new Environments(client);
    agents = new DeployedAgents(client, environments);
    deploymentStore = new JdbiDeployments(database, clock);
    var addresses = new UploadAddress(secrets.node(), config.url().toString());
    deployments =
        new Deployments(deploymentStore, addresses, logs, config.uploadUrlLife(), random, clock);
    applier = new DeploymentApplier(deploymentStore, projects, agents, agentDomains::write);
    uploads = uploads(config, addresses);
    templates = new ProviderTemplates(config.templates(), config.upload().folder());

    models = new GatewayModels(client, config.models(), ledger.apiKeys(), clock);
    var ways =
        new Offers.Funding(
            config.payments().takesDeposits(),
            config.payments().playMoney(),
            config.lightning().lnd() != null,
            config.freeBalance());
    offers =
        new Offers(
            config.url(),
            config.callShareBasisPoints(),
            config.offer(),
            ways,
            config.facts(),
            config.signUp(),
            ledger,
            models,
            clock);
    market = new MarketClient(config.offer().marketUrl(), clock);
    commands = new Commands(config.exec(), command -> PodSession.start(client, command), logs);
    exports = new Exports(clock);
    exportDownloads = new ExportDownloads(exports, clock);
    replicas = new ReplicaForwarder(tokens, clock, config.http().port());
    lightning = new LightningTopUps(config.lightning(), database);
    var nodeKeys =
        Stream.concat(Stream.of(secrets.node()), secrets.history().stream())
            .map(WalletKey::exportHex)
            .distinct()
            .map(PrivateKey::parse)
            .toList();
    var console =
        new ConsoleAddress(config.console().url(), config.facts().domain(), projects::isCached);
    var inspections = new InspectionLimit();
    tenants =
        (actor, project) -> {
          var older =
              new ApiV1State(project, actor, environments, deployments, claims, agentDomains);
          return new TenantService(
              client,
              FieldManager.BRIDGE,
              actor,
              new BridgeInstallation(
                  ledger,
                  nodeKeys,
                  projects,
                  project,
                  older,
                  models,
                  uploads,
                  new TenantInvoices(lightning, config.payments().most()),
                  inspections,
                  templates.catalog(),
                  console,
                  new Issuer(
                      config.offer().name(), config.facts().domain(), config.offer().contact()),
                  clock),
              clock);
        };

    removal = new ProjectRemoval(client, projects, newProjects, rowsOfProjects(), REMOVAL_WAIT);
  }

  private Uploads uploads(BridgeConfig config, UploadAddress addresses) {
    var settings = config.upload();
    var authorizer =
        new UploadAuthorizer(
            addresses,
            deploymentStore,
            projects,
            (creator, project) -> actors.allows(creator, project, TenantRole.DEPLOYER),
            ledger.accounts(),
            settings.mostBytes(),
            clock);
    var hosts = new Uploads.Hosts(config.facts().domain(), projects, domains);
    var registry = new ProjectRegistry(client);
    try {
      return new Uploads(
          settings, authorizer, registry, environments, deploymentStore, applier, logs, hosts);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot prepare upload.folder", e);
    }
  }

  /** Everything that is deleted with a project. */
  private List<ProjectRows> rowsOfProjects() {
    return List.of(
        new ProjectRows(logs::projects, logs::forget),
        new ProjectRows(domains::projects, domains::forget),
        new ProjectRows(newProjects::projects, newProjects::forget),
        new ProjectRows(deploymentStore::projects, deploymentStore::forget),
        new ProjectRows(links::projects, links::forget),
        new ProjectRows(funding::projects, funding::forget));
  }

  @Override
  public void close() {
    models.close();
    replicas.close();
    projects.close();
  }
}
