package network.mandala.crds.agent;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import network.mandala.crds.format.Formats;
import network.mandala.crds.reference.EnvSource;
import network.mandala.crds.reference.SecretKey;

/** What a tenant asks for: one long-running program, paid by its project. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
    value = "!has(self.source.artifact) || has(self.runtime)",
    message =
        "runtime is required with source.artifact: node, python, go, rust, ruby, java, php, dotnet, static, "
            + "docker or buildpacks")
@ValidationRule(
    value = "!has(self.source.image) || (!has(self.runtime) && !has(self.build))",
    message =
        "runtime and build apply only to source.artifact: remove them, or replace"
            + " source.image with source.artifact")
@ValidationRule(
    value =
        "!has(self.build) || !has(self.build.dockerfile) || (has(self.runtime) && "
            + "self.runtime == 'docker')",
    message = "build.dockerfile needs runtime docker")
@ValidationRule(
    value =
        "(has(self.build) && has(self.build.builder)) == (has(self.runtime) && "
            + "self.runtime == 'buildpacks')",
    message = "build.builder and runtime buildpacks must be set together")
@ValidationRule(
    value =
        "!has(self.build) || !has(self.build.npmrc) || (has(self.runtime) && self.runtime == 'node')",
    message = "build.npmrc needs runtime node")
@ValidationRule(
    value =
        "!has(self.build) || !has(self.build.pipConf) || (has(self.runtime) && "
            + "self.runtime == 'python')",
    message = "build.pipConf needs runtime python")
@ValidationRule(
    value =
        "!has(self.build) || !has(self.build.packages) || size(self.build.packages) == 0 || "
            + "!has(self.runtime) || !(self.runtime in ['docker', 'buildpacks', 'static'])",
    message =
        "build.packages needs the runtime of a language: install them in a Dockerfile instead")
@ValidationRule(
    value = "!has(self.frontend) || !has(self.frontend.directory) || !has(self.source.image)",
    message =
        "frontend.directory is a folder of source.artifact; use frontend.image with source.image")
@ValidationRule(
    value = "!has(self.env) || self.env.all(name, name.matches('^[A-Za-z_][A-Za-z0-9_.]*$'))",
    message =
        "names in env have letters, digits, _ and dots only and do not start with a digit or a dot")
@ValidationRule(
    value =
        "!has(self.secretEnv) || self.secretEnv.all(name, name.matches('^[A-Za-z_][A-Za-z0-9_]*$'))",
    message = "names in secretEnv have letters, digits and _ only and do not start with a digit")
@ValidationRule(
    value =
        "!has(self.storage) || (has(self.scaling.replicas) ? self.scaling.replicas <= 1 : "
            + "self.scaling.max <= 1)",
    message =
        "storage can be used by one pod only: set scaling.max (or scaling.replicas) to 1, or "
            + "remove storage")
@ValidationRule(
    value =
        "self.resources.gpu == 0 || has(self.scaling.replicas) || self.scaling.min == "
            + "self.scaling.max",
    message =
        "an agent with GPUs is not scaled by load: set scaling.min and scaling.max to the"
            + " same number, or set scaling.replicas")
@ValidationRule(
    value =
        "!has(self.domains) || !has(self.frontend) || !has(self.frontend.domains) || "
            + "!self.domains.exists(d, d in self.frontend.domains)",
    message =
        "a domain cannot route to both the agent and its frontend: remove it from one of"
            + " the lists")
@ValidationRule(
    value = "self.ports.all(p, self.ports.exists_one(q, q == p))",
    message = "ports must differ from each other")
@ValidationRule(
    value = "size(self.ports) > 0 || !has(self.domains) || size(self.domains) == 0",
    message = "domains need a port: add one to ports, or remove domains")
@ValidationRule(
    value = "size(self.ports) > 0 || !has(self.scaling.sleep)",
    message =
        "an agent without a port gets no request that could wake it: remove"
            + " scaling.sleep, or add a port to ports")
@ValidationRule(
    value = "size(self.ports) > 0 || !has(self.frontend)",
    message = "a frontend needs an agent with a port: add one to ports, or remove frontend")
@ValidationRule(
    value =
        "size(self.ports) > 0 || !has(self.healthCheck) || has(self.healthCheck.port) || "
            + "has(self.healthCheck.command)",
    message =
        "healthCheck.path needs a port: set healthCheck.port or ports, or use"
            + " healthCheck.command")
@ValidationRule(
    value =
        "!has(self.schedule) || ((!has(self.domains) || size(self.domains) == 0) && "
            + "!has(self.frontend) && !has(self.healthCheck) && !has(self.scaling.sleep))",
    message =
        "an agent with a schedule answers no requests: remove domains, frontend, healthCheck and "
            + "scaling.sleep, or remove schedule")
@ValidationRule(
    value =
        "!has(self.schedule) || (self.scaling.max == 1 && (!has(self.scaling.replicas) || "
            + "self.scaling.replicas <= 1))",
    message = "each run of a schedule has one pod: set scaling.max (or scaling.replicas) to 1")
@ValidationRule(
    value = "!has(self.schedule) || !has(self.storage) || self.schedule.overlap != 'Allow'",
    message =
        "storage can be used by one pod only: set schedule.overlap to Forbid or Replace, or "
            + "remove storage")
@ValidationRule(
    value =
        "!has(self.access) || self.access == 'private' || !has(self.visibility) || self.visibility != 'Private'",
    message = "visibility Private contradicts access: remove visibility, or set access to private")
@ValidationRule(
    value =
        "!(has(self.access) ? self.access == 'private' : has(self.visibility) && self.visibility == 'Private') || ((!has(self.domains) || size(self.domains) == 0) && !has(self.frontend))",
    message =
        "a private agent gets no requests from outside: remove domains and frontend, or set access to public or members")
@ValidationRule(
    value =
        "!has(self.price) || (has(self.access) ? self.access == 'public' : !has(self.visibility) || self.visibility != 'Private')",
    message =
        "a price is for others, and members call for free: set access to public, or remove price")
@ValidationRule(
    value = "!has(self.price) || (size(self.ports) > 0 && !has(self.schedule))",
    message = "a price needs an agent that answers requests, with a port and without a schedule")
@ValidationRule(
    value =
        "!has(self.openPaths) || size(self.openPaths) == 0 || has(self.price) || (has(self.access) && self.access == 'members')",
    message =
        "openPaths are exceptions from access members or from a price: set one of these, or remove openPaths")
@ValidationRule(
    value =
        "!has(self.openPaths) || self.openPaths.all(p, self.openPaths.exists_one(q, q == p || q == p + '/'))",
    message = "openPaths lists a path twice; /a and /a/ are the same")
@ValidationRule(
    value =
        "!has(self.openPaths) || !has(self.price) || !has(self.price.paths) || !self.openPaths.exists(p, self.price.paths.exists(q, q.path == p || q.path == p + '/' || p == q.path + '/'))",
    message = "a path is in both openPaths and price.paths: remove it from one of them")
@ValidationRule(
    value =
        "!has(self.files) || self.files.map(f, has(f.content) ? size(f.content) : 0).sum() <= 131072",
    message = "files have at most 131,072 characters together: copy the larger ones into the image")
@ValidationRule(
    value = "!has(self.runOnce) || !self.runOnce || size(self.ports) == 0",
    message = "an agent with runOnce answers no requests: set ports to [], or remove runOnce")
@ValidationRule(
    value =
        "!has(self.runOnce) || !self.runOnce || (!has(self.schedule) && !has(self.releaseCommand) && !has(self.healthCheck))",
    message =
        "an agent with runOnce runs one command to its end: remove schedule, releaseCommand and healthCheck, or remove runOnce")
@ValidationRule(
    value =
        "!has(self.runOnce) || !self.runOnce || (self.scaling.max == 1 && (!has(self.scaling.replicas) || self.scaling.replicas <= 1))",
    message = "an agent with runOnce has one pod: set scaling.max (or scaling.replicas) to 1")
@ValidationRule(
    value =
        "!has(self.sharedFolders) || self.sharedFolders.all(f, self.sharedFolders.exists_one(g, g.path == f.path))",
    message = "sharedFolders lists a path twice")
@ValidationRule(
    value =
        "!has(self.sharedFolders) || !has(self.storage) || !self.sharedFolders.exists(f, f.path == self.storage.mountPath || (has(self.storage.folders) && f.path in self.storage.folders))",
    message = "a path is in both sharedFolders and storage: remove it from one of them")
public record AgentSpec(
    @Required
        @JsonPropertyDescription("An image, an artifact or a Git repository. Changes restart pods.")
        AgentSource source,
    @JsonPropertyDescription("Required by, and only for, source.artifact. Changes trigger a build.")
        Runtime runtime,
    @Default("custom")
        @JsonPropertyDescription(
            "Source convention. agidentity starts dist/start.js, stores data in /data and"
                + " receives AUTH_SERVER_PORT. Default custom. Changes trigger a build.")
        AgentType type,
    @JsonPropertyDescription("Settings for building source.artifact. Changes trigger a build.")
        AgentBuild build,
    @Size(max = 64)
        @JsonPropertyDescription("Overrides the image's entrypoint. Changes restart pods.")
        List<@Size(max = 8192) String> command,
    @Size(max = 256)
        @JsonPropertyDescription("Overrides the image's arguments. Changes restart pods.")
        List<@Size(max = 8192) String> args,
    @Min(0)
        @Max(2_147_483_647)
        @JsonPropertyDescription(
            "Overrides the image's user. Without a user namespace, 0 is refused, and an image whose"
                + " user is a name needs it. Changes restart pods.")
        Long runAsUser,
    @Size(max = 200)
        @JsonPropertyDescription(
            "Variables, visible to readers of this resource. PORT and MANDALA_* are reserved."
                + " Changes restart pods.")
        Map<String, @Size(max = 32768) String> env,
    @Size(max = 200)
        @JsonPropertyDescription(
            "Variables from Secrets. They override env and are not rolled back. Changes"
                + " restart pods.")
        Map<String, SecretKey> secretEnv,
    @Size(max = 20)
        @JsonPropertyDescription(
            "Sources of variables. Later entries and env take precedence. Changes restart"
                + " pods.")
        List<EnvSource> envFrom,
    @Default("{}") @JsonPropertyDescription("Resources per pod. Changes restart pods.")
        Resources resources,
    @Default("[8080]")
        @Size(max = 10)
        // Also when it is empty: the server would take an absent list for the default.
        @JsonInclude(JsonInclude.Include.ALWAYS)
        @JsonPropertyDescription(
            "TCP ports. The first serves the URL and is passed as PORT. Empty: no URL."
                + " Default [8080]. Changes restart pods.")
        List<@Min(1) @Max(65535) Integer> ports,
    @JsonPropertyDescription(
            "Runs the program periodically; ports are ignored. Changes create a release.")
        Schedule schedule,
    @JsonPropertyDescription(
            "HTTP or command probe. Unset: a TCP check of the first port, if any. Changes"
                + " restart pods.")
        HealthCheck healthCheck,
    @Default("30")
        @Min(1)
        @Max(600)
        @JsonPropertyDescription(
            "Time between SIGTERM and SIGKILL. Default 30. Changes restart pods.")
        Integer terminationGraceSeconds,
    @JsonPropertyDescription(
            "Persistent volume. Allows one pod, so releases cause downtime. Removing it"
                + " deletes the data unless retain is keep.")
        Storage storage,
    @Default("{}")
        @JsonPropertyDescription(
            "Dedicated database servers; {} uses the defaults. Variable precedence: env,"
                + " databases, envFrom. Adding or removing one restarts pods.")
        Databases databases,
    @JsonPropertyDescription(
            "Grants access to models through OPENAI_BASE_URL and OPENAI_API_KEY, which env"
                + " overrides. Adding or removing it restarts pods.")
        AgentModels models,
    @JsonPropertyDescription("A site on its own host. Exactly one of directory and image.")
        Frontend frontend,
    @Size(max = 20)
        @JsonPropertyDescription(
            "Custom host names, each verified by the TXT record in status.domains.")
        List<@Pattern(Formats.HOST) @Size(min = 4, max = 253) String> domains,
    @Default("{}") @JsonPropertyDescription("Number of pods.") Scaling scaling,
    @Pattern(Formats.NAME)
        @Size(min = 1, max = 63)
        @JsonPropertyDescription("ID from status.releases to roll back to. Unset: the newest.")
        String release,
    @Default("false")
        @JsonPropertyDescription("Removes routes and pods; keeps data and history. Default false.")
        Boolean suspend,
    @Pattern(Formats.TIME)
        @Size(max = 40)
        @JsonPropertyDescription("Set a new time to restart pods.")
        String restartedAt,
    @Size(min = 1, max = 8192)
        @JsonPropertyDescription(
            "Shell command that runs once in a pod of its own before each new release, such as a migration. If it fails, the old release stays.")
        String releaseCommand,
    @Size(max = 50)
        @JsonPropertyDescription(
            "Variables that get a lasting random value, unless env or secretEnv has them. Changes restart pods.")
        List<@Pattern("^[A-Za-z_][A-Za-z0-9_]*$") @Size(min = 1, max = 200) String>
            generatedSecrets,
    @JsonPropertyDescription("Private: no URL, only the project reaches it. Unset: Public.")
        Visibility visibility,
    @Size(max = 50)
        @JsonPropertyDescription(
            "Extra host names, each for an agent or a database (AGENT-ENGINE) of the project. Changes restart pods.")
        Map<String, @Size(max = 63) String> hostAliases,
    @Size(max = 20)
        @JsonPropertyDescription(
            "Agents that must be rolled out before a new release of this one starts.")
        List<@Pattern(Formats.NAME) @Size(min = 1, max = 40) String> dependsOn,
    @JsonPropertyDescription(
            "public: anybody. members: the project's tokens and signed-in members. private: no URL, only the project's pods. Unset: as visibility says. Not rolled back.")
        Access access,
    @Size(max = 20)
        @JsonPropertyDescription(
            "Paths that anybody may call for free, each with everything below it, such as /webhooks.")
        List<@Pattern(Formats.URL_PATH) @Size(min = 1, max = 200) String> openPaths,
    @JsonPropertyDescription("What others pay for a call. Needs access public. Not rolled back.")
        CallPrice price,
    @Size(max = 100)
        @JsonPropertyDescription(
            "Read-only files in every pod, with at most 131,072 characters together. Changes restart pods.")
        List<AgentFile> files,
    @Size(max = 20)
        @JsonPropertyDescription(
            "Folders that begin empty in each pod, and that any user may write to. They share 1Gi. Changes restart pods.")
        List<@Pattern(AgentFile.PATH) @Size(min = 2, max = 255) String> temporaryFolders,
    @Pattern("^/.*$")
        @Size(min = 1, max = 255)
        @JsonPropertyDescription("Overrides the image's working directory. Changes restart pods.")
        String workingDir,
    @JsonPropertyDescription(
            "Limits what the agent reaches outside its project. Unset: no limit. Not rolled back. Adding or removing it, or one of its secrets, restarts pods.")
        AgentEgress egress,
    @JsonPropertyDescription(
            "Whether pods have a user namespace, in which they may be root. Unset: a new agent with an image or a Dockerfile has one, if the project offers it, and then keeps it. Changes restart pods.")
        Boolean userNamespace,
    @Min(0)
        @Max(2_147_483_647)
        @JsonPropertyDescription("Overrides the image's group. Changes restart pods.")
        Long runAsGroup,
    @Pattern("^SIG(HUP|INT|QUIT|USR1|USR2|TERM|WINCH)$")
        @Size(max = 10)
        @JsonPropertyDescription(
            "The signal that stops the program. Unset: the image's, or SIGTERM. Changes restart pods.")
        String stopSignal,
    @JsonPropertyDescription(
            "Runs the program to its end once for each release, for at most 30 minutes. Needs empty ports. Changes create a release.")
        Boolean runOnce,
    @Size(max = 20)
        @JsonPropertyDescription(
            "Folders that another agent of the project keeps. The pods run on that agent's node. Changes restart pods.")
        List<SharedFolder> sharedFolders,
    @Size(max = 40)
        @JsonPropertyDescription(
            "For a host in domains or frontend.domains, the account of another provider that may get certificates for it too. That provider shows it in status.domains.")
        Map<String, @Pattern(DomainSharing.ACCOUNT) @Size(max = 48) String> sharedDomains) {
  public AgentSpec {
    sharedDomains =
        sharedDomains == null
            ? Map.of()
            : Collections.unmodifiableMap(new TreeMap<>(sharedDomains));
    sharedFolders = sharedFolders == null ? List.of() : List.copyOf(sharedFolders);
    files = files == null ? List.of() : List.copyOf(files);
    temporaryFolders = temporaryFolders == null ? List.of() : List.copyOf(temporaryFolders);
    openPaths = openPaths == null ? List.of() : List.copyOf(openPaths);
    generatedSecrets = generatedSecrets == null ? List.of() : List.copyOf(generatedSecrets);
    hostAliases =
        hostAliases == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(hostAliases));
    dependsOn = dependsOn == null ? List.of() : List.copyOf(dependsOn);
    type = type == null ? AgentType.CUSTOM : type;
    command = command == null ? List.of() : List.copyOf(command);
    args = args == null ? List.of() : List.copyOf(args);
    env = env == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(env));
    secretEnv =
        secretEnv == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(secretEnv));
    envFrom = envFrom == null ? List.of() : List.copyOf(envFrom);
    resources = resources == null ? Resources.standard() : resources;
    ports = ports == null ? List.of(8080) : List.copyOf(ports);
    terminationGraceSeconds = terminationGraceSeconds == null ? 30 : terminationGraceSeconds;
    databases = databases == null ? Databases.none() : databases;
    domains = domains == null ? List.of() : List.copyOf(domains);
    scaling = scaling == null ? Scaling.standard() : scaling;
    suspend = suspend != null && suspend;
  }

  /** Without runAsUser, secretEnv, schedule, models. */
  public AgentSpec(
      AgentSource source,
      Runtime runtime,
      AgentType type,
      AgentBuild build,
      List<String> command,
      List<String> args,
      Map<String, String> env,
      List<EnvSource> envFrom,
      Resources resources,
      List<Integer> ports,
      HealthCheck healthCheck,
      Integer terminationGraceSeconds,
      Storage storage,
      Databases databases,
      Frontend frontend,
      List<String> domains,
      Scaling scaling,
      String release,
      Boolean suspend,
      String restartedAt) {
    this(
        source,
        runtime,
        type,
        build,
        command,
        args,
        null,
        env,
        null,
        envFrom,
        resources,
        ports,
        null,
        healthCheck,
        terminationGraceSeconds,
        storage,
        databases,
        null,
        frontend,
        domains,
        scaling,
        release,
        suspend,
        restartedAt);
  }

  /** Without releaseCommand, generatedSecrets, visibility, hostAliases, dependsOn. */
  public AgentSpec(
      AgentSource source,
      Runtime runtime,
      AgentType type,
      AgentBuild build,
      List<String> command,
      List<String> args,
      Long runAsUser,
      Map<String, String> env,
      Map<String, SecretKey> secretEnv,
      List<EnvSource> envFrom,
      Resources resources,
      List<Integer> ports,
      Schedule schedule,
      HealthCheck healthCheck,
      Integer terminationGraceSeconds,
      Storage storage,
      Databases databases,
      AgentModels models,
      Frontend frontend,
      List<String> domains,
      Scaling scaling,
      String release,
      Boolean suspend,
      String restartedAt) {
    this(
        source,
        runtime,
        type,
        build,
        command,
        args,
        runAsUser,
        env,
        secretEnv,
        envFrom,
        resources,
        ports,
        schedule,
        healthCheck,
        terminationGraceSeconds,
        storage,
        databases,
        models,
        frontend,
        domains,
        scaling,
        release,
        suspend,
        restartedAt,
        null,
        null,
        null,
        null,
        null);
  }

  /** Without access, openPaths, price. */
  public AgentSpec(
      AgentSource source,
      Runtime runtime,
      AgentType type,
      AgentBuild build,
      List<String> command,
      List<String> args,
      Long runAsUser,
      Map<String, String> env,
      Map<String, SecretKey> secretEnv,
      List<EnvSource> envFrom,
      Resources resources,
      List<Integer> ports,
      Schedule schedule,
      HealthCheck healthCheck,
      Integer terminationGraceSeconds,
      Storage storage,
      Databases databases,
      AgentModels models,
      Frontend frontend,
      List<String> domains,
      Scaling scaling,
      String release,
      Boolean suspend,
      String restartedAt,
      String releaseCommand,
      List<String> generatedSecrets,
      Visibility visibility,
      Map<String, String> hostAliases,
      List<String> dependsOn) {
    this(
        source,
        runtime,
        type,
        build,
        command,
        args,
        runAsUser,
        env,
        secretEnv,
        envFrom,
        resources,
        ports,
        schedule,
        healthCheck,
        terminationGraceSeconds,
        storage,
        databases,
        models,
        frontend,
        domains,
        scaling,
        release,
        suspend,
        restartedAt,
        releaseCommand,
        generatedSecrets,
        visibility,
        hostAliases,
        dependsOn,
        null,
        null,
        null);
  }

  /** Without files, temporaryFolders, workingDir. */
  public AgentSpec(
      AgentSource source,
      Runtime runtime,
      AgentType type,
      AgentBuild build,
      List<String> command,
      List<String> args,
      Long runAsUser,
      Map<String, String> env,
      Map<String, SecretKey> secretEnv,
      List<EnvSource> envFrom,
      Resources resources,
      List<Integer> ports,
      Schedule schedule,
      HealthCheck healthCheck,
      Integer terminationGraceSeconds,
      Storage storage,
      Databases databases,
      AgentModels models,
      Frontend frontend,
      List<String> domains,
      Scaling scaling,
      String release,
      Boolean suspend,
      String restartedAt,
      String releaseCommand,
      List<String> generatedSecrets,
      Visibility visibility,
      Map<String, String> hostAliases,
      List<String> dependsOn,
      Access access,
      List<String> openPaths,
      CallPrice price) {
    this(
        source,
        runtime,
        type,
        build,
        command,
        args,
        runAsUser,
        env,
        secretEnv,
        envFrom,
        resources,
        ports,
        schedule,
        healthCheck,
        terminationGraceSeconds,
        storage,
        databases,
        models,
        frontend,
        domains,
        scaling,
        release,
        suspend,
        restartedAt,
        releaseCommand,
        generatedSecrets,
        visibility,
        hostAliases,
        dependsOn,
        access,
        openPaths,
        price,
        null,
        null,
        null);
  }

  /** Without egress. */
  public AgentSpec(
      AgentSource source,
      Runtime runtime,
      AgentType type,
      AgentBuild build,
      List<String> command,
      List<String> args,
      Long runAsUser,
      Map<String, String> env,
      Map<String, SecretKey> secretEnv,
      List<EnvSource> envFrom,
      Resources resources,
      List<Integer> ports,
      Schedule schedule,
      HealthCheck healthCheck,
      Integer terminationGraceSeconds,
      Storage storage,
      Databases databases,
      AgentModels models,
      Frontend frontend,
      List<String> domains,
      Scaling scaling,
      String release,
      Boolean suspend,
      String restartedAt,
      String releaseCommand,
      List<String> generatedSecrets,
      Visibility visibility,
      Map<String, String> hostAliases,
      List<String> dependsOn,
      Access access,
      List<String> openPaths,
      CallPrice price,
      List<AgentFile> files,
      List<String> temporaryFolders,
      String workingDir) {
    this(
        source,
        runtime,
        type,
        build,
        command,
        args,
        runAsUser,
        env,
        secretEnv,
        envFrom,
        resources,
        ports,
        schedule,
        healthCheck,
        terminationGraceSeconds,
        storage,
        databases,
        models,
        frontend,
        domains,
        scaling,
        release,
        suspend,
        restartedAt,
        releaseCommand,
        generatedSecrets,
        visibility,
        hostAliases,
        dependsOn,
        access,
        openPaths,
        price,
        files,
        temporaryFolders,
        workingDir,
        null);
  }

  /** Without userNamespace, runAsGroup, stopSignal, runOnce, sharedFolders, sharedDomains. */
  public AgentSpec(
      AgentSource source,
      Runtime runtime,
      AgentType type,
      AgentBuild build,
      List<String> command,
      List<String> args,
      Long runAsUser,
      Map<String, String> env,
      Map<String, SecretKey> secretEnv,
      List<EnvSource> envFrom,
      Resources resources,
      List<Integer> ports,
      Schedule schedule,
      HealthCheck healthCheck,
      Integer terminationGraceSeconds,
      Storage storage,
      Databases databases,
      AgentModels models,
      Frontend frontend,
      List<String> domains,
      Scaling scaling,
      String release,
      Boolean suspend,
      String restartedAt,
      String releaseCommand,
      List<String> generatedSecrets,
      Visibility visibility,
      Map<String, String> hostAliases,
      List<String> dependsOn,
      Access access,
      List<String> openPaths,
      CallPrice price,
      List<AgentFile> files,
      List<String> temporaryFolders,
      String workingDir,
      AgentEgress egress) {
    this(
        source,
        runtime,
        type,
        build,
        command,
        args,
        runAsUser,
        env,
        secretEnv,
        envFrom,
        resources,
        ports,
        schedule,
        healthCheck,
        terminationGraceSeconds,
        storage,
        databases,
        models,
        frontend,
        domains,
        scaling,
        release,
        suspend,
        restartedAt,
        releaseCommand,
        generatedSecrets,
        visibility,
        hostAliases,
        dependsOn,
        access,
        openPaths,
        price,
        files,
        temporaryFolders,
        workingDir,
        egress,
        null,
        null,
        null,
        null,
        null,
        null);
  }

  /** Whether the program runs once for each release, and has no pod afterward. */
  public boolean runsOnce() {
    return Boolean.TRUE.equals(runOnce);
  }

  /** Who may call it, by access or else by visibility. */
  public Access effectiveAccess() {
    if (access != null) {
      return access;
    }
    return visibility == Visibility.PRIVATE ? Access.PRIVATE : Access.PUBLIC;
  }
}
