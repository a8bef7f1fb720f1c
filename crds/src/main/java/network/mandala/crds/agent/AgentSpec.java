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
        "runtime is required with source.artifact: node, python, go, rust, ruby, java, static, "
            + "docker or buildpacks")
@ValidationRule(
    value = "has(self.source.artifact) || (!has(self.runtime) && !has(self.build))",
    message =
        "runtime and build say how source.artifact is built; remove them, or give "
            + "source.artifact in place of source.image")
@ValidationRule(
    value =
        "!has(self.build) || !has(self.build.dockerfile) || (has(self.runtime) && "
            + "self.runtime == 'docker')",
    message = "build.dockerfile needs runtime docker")
@ValidationRule(
    value =
        "(has(self.build) && has(self.build.builder)) == (has(self.runtime) && "
            + "self.runtime == 'buildpacks')",
    message = "build.builder and runtime buildpacks need each other")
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
    value = "!has(self.frontend) || !has(self.frontend.directory) || has(self.source.artifact)",
    message =
        "frontend.directory is a folder of source.artifact; use frontend.image with source.image")
@ValidationRule(
    value = "!has(self.env) || self.env.all(name, name.matches('^[A-Za-z_][A-Za-z0-9_]*$'))",
    message = "names in env have letters, digits and _ only and do not start with a digit")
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
        "an agent with GPUs is not scaled by load, which is measured in CPU and memory: set "
            + "scaling.min and scaling.max to the same number, or set scaling.replicas")
@ValidationRule(
    value =
        "!has(self.domains) || !has(self.frontend) || !has(self.frontend.domains) || "
            + "!self.domains.exists(d, d in self.frontend.domains)",
    message = "a domain leads to the agent or to its frontend: remove it from one of the lists")
@ValidationRule(
    value = "self.ports.all(p, self.ports.exists_one(q, q == p))",
    message = "ports must differ from each other")
@ValidationRule(
    value = "size(self.ports) > 0 || !has(self.domains) || size(self.domains) == 0",
    message = "a domain leads to a port of the agent: give it one in ports, or remove domains")
@ValidationRule(
    value = "size(self.ports) > 0 || !has(self.scaling.sleep)",
    message =
        "an agent without a port is never asked, so nothing could wake it: remove scaling.sleep, "
            + "or give it a port in ports")
@ValidationRule(
    value = "size(self.ports) > 0 || !has(self.frontend)",
    message = "a frontend calls its agent: give the agent a port in ports, or remove frontend")
@ValidationRule(
    value =
        "size(self.ports) > 0 || !has(self.healthCheck) || has(self.healthCheck.port) || "
            + "has(self.healthCheck.command)",
    message =
        "healthCheck.path is requested at a port: name it in healthCheck.port or in ports, or "
            + "give healthCheck.command")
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
public record AgentSpec(
    @Required
        @JsonPropertyDescription(
            "Where the program comes from: an image, or source to build one from. Can be "
                + "changed: a new release.")
        AgentSource source,
    @JsonPropertyDescription(
            "What runs the source: a language, static (files that a web server shows) or docker "
                + "(a Dockerfile in it). Required with source.artifact, refused with "
                + "source.image. Can be changed: a new build.")
        Runtime runtime,
    @Default("custom")
        @JsonPropertyDescription(
            "Convention that the source follows: custom and openclaw have none; agidentity is "
                + "started by dist/start.js, which npm run build makes, keeps its data below "
                + "/data and is told its port as AUTH_SERVER_PORT. Default custom. Can be "
                + "changed: a new build.")
        AgentType type,
    @JsonPropertyDescription(
            "How the image is built; only with source.artifact. Absent: the defaults. Can be "
                + "changed: a new build.")
        AgentBuild build,
    @Size(max = 64)
        @JsonPropertyDescription(
            "Replaces the entrypoint of the image. Empty: the entrypoint of the image. "
                + "Default empty. Can be changed: pods are replaced.")
        List<@Size(max = 8192) String> command,
    @Size(max = 256)
        @JsonPropertyDescription(
            "Replaces the arguments of the image. Empty: the arguments of the image. Default "
                + "empty. Can be changed: pods are replaced.")
        List<@Size(max = 8192) String> args,
    @Min(1)
        @Max(2_147_483_647)
        @JsonPropertyDescription(
            "Number of the user that the program runs as. Needed for an image that gives its user a "
                + "name and no number, where the project does not allow root: id -u in a container of the "
                + "image shows it, and it is 1000 for those made from node. Absent: the user of the image. "
                + "Can be changed: pods are replaced.")
        Long runAsUser,
    @Size(max = 200)
        @JsonPropertyDescription(
            "Environment variables, name to value, at most 200. Who may read this resource "
                + "can read them: secret values belong into Secrets, see secretEnv. PORT and "
                + "names that start with MANDALA_ are set by the node and win. Default none. Can "
                + "be changed: pods are replaced.")
        Map<String, @Size(max = 32768) String> env,
    @Size(max = 200)
        @JsonPropertyDescription(
            "Environment variables whose values are in Secrets, name to Secret and key, at most "
                + "200. They win over env. A release that is returned to (release) gets those of "
                + "now. Default none. Can be changed: pods are replaced.")
        Map<String, SecretKey> secretEnv,
    @Size(max = 20)
        @JsonPropertyDescription(
            "Secrets and ConfigMaps whose keys become environment variables; later ones win, "
                + "and env wins over all. Default none. Can be changed: pods are replaced.")
        List<EnvSource> envFrom,
    @Default("{}")
        @JsonPropertyDescription("What each pod is given. Can be changed: pods are replaced.")
        Resources resources,
    @Default("[8080]")
        @Size(max = 10)
        // Also when it is empty: the server would take an absent list for the default.
        @JsonInclude(JsonInclude.Include.ALWAYS)
        @JsonPropertyDescription(
            "TCP ports that the program listens on. The first one answers at the URL, and "
                + "the program is told it as PORT. Empty ([]): it is no server (a bot, a worker), "
                + "and has no URL. Default [8080]. Can be changed: pods are replaced.")
        List<@Min(1) @Max(65535) Integer> ports,
    @JsonPropertyDescription(
            "Runs the program at times and lets it end, in place of keeping it running; ports are "
                + "not used. Absent: it keeps running. Can be changed.")
        Schedule schedule,
    @JsonPropertyDescription(
            "HTTP request or command by which a pod shows that it is well. Absent: it is well when the "
                + "first port accepts connections; without a port, while it runs. Can be changed: "
                + "pods are replaced.")
        HealthCheck healthCheck,
    @Default("30")
        @Min(1)
        @Max(600)
        @JsonPropertyDescription(
            "Seconds that the program has to finish what it is doing after it was told to end "
                + "(SIGTERM), before it is killed. New requests stop coming some seconds before. "
                + "Default 30. Can be changed: pods are replaced.")
        Integer terminationGraceSeconds,
    @JsonPropertyDescription(
            "A volume that outlives the pods; one pod at a time can use it, so a new release "
                + "starts after the old pod has ended, and nothing answers in between. Absent: "
                + "none. Can be added; removing it deletes the data unless retain is keep.")
        Storage storage,
    @Default("{}")
        @JsonPropertyDescription(
            "Database servers of its own for this agent: their URLs and passwords are in its "
                + "environment, where env wins over them and they win over envFrom. Default none. "
                + "Adding or removing one makes a release.")
        Databases databases,
    @JsonPropertyDescription(
            "Lets the agent call the models of this installation: the address and a key of its "
                + "own are in OPENAI_BASE_URL and OPENAI_API_KEY, where env wins over them. Empty "
                + "({}) has no budget but the project's. Absent: it cannot reach them. Adding or "
                + "removing it makes a release.")
        AgentModels models,
    @JsonPropertyDescription(
            "Static files or an image that answers at a host of its own beside the agent. "
                + "Absent: none. Can be changed.")
        Frontend frontend,
    @Size(max = 20)
        @JsonPropertyDescription(
            "Further host names that answer, in lower case; each needs a DNS record that "
                + "points to the node and a TXT record that proves it to be yours, which "
                + "status.domains names. At most 20. Default none. Can be changed without a new "
                + "release.")
        List<@Pattern(Formats.HOST) @Size(min = 4, max = 253) String> domains,
    @Default("{}")
        @JsonPropertyDescription(
            "How many pods run: a fixed number, or between min and max as the load asks for. "
                + "Can be changed at once.")
        Scaling scaling,
    @Pattern(Formats.NAME)
        @Size(min = 1, max = 63)
        @JsonPropertyDescription(
            "Id of a release in status.releases to run in place of the newest: a roll-back. "
                + "Absent: the newest. Can be changed.")
        String release,
    @Default("false")
        @JsonPropertyDescription(
            "true takes the routes away and stops all pods; data and releases stay. false "
                + "runs the release that ran before. Default false. Can be changed.")
        Boolean suspend,
    @Pattern(Formats.TIME)
        @Size(max = 40)
        @JsonPropertyDescription(
            "When a restart was last asked for (RFC 3339): a new value replaces all pods, with "
                + "the same image and configuration, as a roll-out does. Absent: never. Can be "
                + "changed.")
        String restartedAt) {
  public AgentSpec {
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
}
