package network.mandala.tenant.service.settings;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import network.mandala.agent.spec.SpecPath;
import network.mandala.crds.agent.AgentSpec;
import network.mandala.http.Json;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;

/** Which fields of an Agent's spec {@code agent set} takes. A new field is on neither list. */
public final class SettableFields {
  /** A star stands for each engine. */
  private static final Set<String> ALLOWED =
      Set.of(
          """
          type command args runAsUser ports terminationGraceSeconds releaseCommand
          workingDir temporaryFolders runAsGroup userNamespace stopSignal
          generatedSecrets hostAliases dependsOn models.dailyBudgetSatoshis
          build.entry build.directory build.dockerfile build.runtimeVersion build.command
          build.variables build.target build.beforeStart build.packages
          resources.cpu resources.memory resources.cpuLimit resources.memoryLimit resources.gpu
          schedule.cron schedule.timeZone schedule.overlap schedule.timeout
          healthCheck.path healthCheck.port healthCheck.command healthCheck.intervalSeconds
          healthCheck.timeoutSeconds healthCheck.failureThreshold healthCheck.startupSeconds
          storage.size storage.mountPath storage.retain storage.folders
          databases.*.size databases.*.memory databases.*.retain databases.*.version
          databases.*.authentication databases.*.backup.schedule databases.*.backup.keep
          databases.*.backup.size
          frontend.directory frontend.image frontend.replicas
          scaling.min scaling.max scaling.replicas scaling.targetCPU scaling.targetMemory
          scaling.sleep.afterIdleSeconds scaling.sessionAffinity
          """
              .split("\\s+"));

  /** They name a Secret. A caller gives its content, and the service chooses its name. */
  private static final Set<String> FROM_FILE =
      Set.of("build.npmrc", "build.pipConf", "databases.*.backup.s3Secret");

  private static final String ACCESS =
      "it decides who may call the agent: use 'mandala agent access'";
  private static final String COMPOSE =
      "the source's Compose file gives it: use 'mandala agent push'";
  private static final String DOMAIN =
      "a domain needs a proof of ownership: use 'mandala domain add'";

  /** Each with its reason and the way to take instead. */
  private static final Map<String, String> FORBIDDEN =
      Map.ofEntries(
          Map.entry("source", "a source is checked and planned first: use 'mandala agent push'"),
          Map.entry("runtime", "it belongs to the source: use 'mandala agent push --runtime'"),
          Map.entry("build.builder", "it changes the runtime: use 'mandala agent push --builder'"),
          Map.entry("env", "variables have their own command: use 'mandala agent env set'"),
          Map.entry("secretEnv", "it names Secrets: use 'mandala agent env set --secret'"),
          Map.entry("envFrom", "it names Secrets: use 'mandala agent env set --secret'"),
          Map.entry("files", COMPOSE),
          Map.entry("runOnce", COMPOSE),
          Map.entry("sharedFolders", COMPOSE),
          Map.entry("domains", DOMAIN),
          Map.entry("frontend.domains", DOMAIN),
          Map.entry(
              "sharedDomains",
              "it lets another provider get certificates: use 'mandala domains share'"),
          Map.entry("release", "a rollback is checked first: use 'mandala agent rollback'"),
          Map.entry(
              "suspend", "it is a state: use 'mandala agent suspend' or 'mandala agent resume'"),
          Map.entry("restartedAt", "it is a request: use 'mandala agent restart'"),
          Map.entry(
              "egress",
              "it guards secrets: use 'mandala agent set' with --allow-host or --secret-host"),
          Map.entry("visibility", ACCESS),
          Map.entry("access", ACCESS),
          Map.entry("openPaths", ACCESS),
          Map.entry("price", ACCESS));

  /** Every field and section of the Java type, from which the CRD is generated. */
  private static final Map<String, BeanPropertyDefinition> FIELDS =
      fieldsOf("", Json.PLAIN.constructType(AgentSpec.class));

  private SettableFields() {}

  private static Map<String, BeanPropertyDefinition> fieldsOf(String prefix, JavaType type) {
    var fields = new LinkedHashMap<String, BeanPropertyDefinition>();
    for (var field : Json.PLAIN.getDeserializationConfig().introspect(type).findProperties()) {
      if (field.hasConstructorParameter()) {
        var path = prefix + field.getName();
        fields.put(path, field);
        if (field.getPrimaryType().isRecordType() && !isFromFile(path)) {
          fields.putAll(fieldsOf(path + ".", field.getPrimaryType()));
        }
      }
    }
    return fields;
  }

  /** The paths that take a value or a file, in the order of the spec. */
  public static List<String> all() {
    return FIELDS.keySet().stream()
        .filter(path -> ALLOWED.contains(pattern(path)) || isFromFile(path))
        .toList();
  }

  public static String description(String path) {
    return FIELDS.get(path).getMetadata().getDescription();
  }

  static boolean isFromFile(String path) {
    return FROM_FILE.contains(pattern(path));
  }

  static Optional<String> whyForbidden(String path) {
    return FORBIDDEN.entrySet().stream()
        .filter(field -> SpecPath.isWithin(path, field.getKey()))
        .map(Map.Entry::getValue)
        .findFirst();
  }

  /**
   * The type of a field, or of a section that has such fields.
   *
   * @throws TenantError if it is unknown or forbidden
   */
  static JavaType typeOf(String path) {
    var refusal = whyForbidden(path);
    TenantError.require(
        refusal.isEmpty(),
        "%.100s cannot be set here, because %s".formatted(path, refusal.orElse("")));
    if (path.matches("hostAliases\\.[a-z0-9]([a-z0-9._-]{0,251}[a-z0-9])?")) {
      return FIELDS.get("hostAliases").getPrimaryType().getContentType();
    }
    if (all().stream().anyMatch(field -> SpecPath.isWithin(field, path))) {
      return FIELDS.get(path).getPrimaryType();
    }
    var file = SpecPath.parents(path).stream().filter(SettableFields::isFromFile).findFirst();
    throw file.map(SettableFields::needsFile)
        .orElseGet(
            () ->
                new TenantError(
                    ErrorCode.INVALID,
                    "an agent has no field '%.100s'. Did you mean %s? 'mandala agent settings NAME --all' lists the fields"
                        .formatted(path, nearest(path))));
  }

  static TenantError needsFile(String path) {
    return new TenantError(
        ErrorCode.INVALID,
        "%1$s cannot be set here, because it names a Secret: give its content with --from-file %1$s=FILE"
            .formatted(path));
  }

  private static String pattern(String path) {
    return path.replaceFirst("^databases\\.[a-z]+\\.", "databases.*.");
  }

  /** A path may also lack its first steps, as {@code sleep} does. */
  private static String nearest(String path) {
    var given = "%.100s".formatted(path).toLowerCase(Locale.ROOT).replaceFirst("^spec\\.", "");
    return FIELDS.keySet().stream()
        .min(
            Comparator.comparingInt(
                field -> {
                  var steps = SpecPath.steps(field.toLowerCase(Locale.ROOT));
                  return IntStream.range(0, steps.size())
                      .map(
                          first ->
                              2
                                      * distance(
                                          given,
                                          String.join(".", steps.subList(first, steps.size())))
                                  + first)
                      .min()
                      .orElseThrow();
                }))
        .orElseThrow();
  }

  /** Levenshtein's. */
  private static int distance(String from, String to) {
    var row = IntStream.rangeClosed(0, to.length()).toArray();
    for (int i = 0; i < from.length(); i++) {
      int diagonal = row[0]++;
      for (int j = 0; j < to.length(); j++) {
        int replaced = diagonal + (from.charAt(i) == to.charAt(j) ? 0 : 1);
        diagonal = row[j + 1];
        row[j + 1] = Math.min(replaced, Math.min(row[j], diagonal) + 1);
      }
    }
    return row[to.length()];
  }
}
