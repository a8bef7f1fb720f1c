package network.mandala.tenant.service;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import network.mandala.agent.application.Applications;
import network.mandala.agent.application.ExportSchedule;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.http.Json;
import network.mandala.identity.HexId;
import network.mandala.kubernetes.tenant.ProjectCopy;
import network.mandala.tenant.api.ExportSchedules;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.service.archive.ApplicationExport;
import network.mandala.tenant.service.archive.ExportKeys;
import network.mandala.tenant.service.settings.SettingFile;

/** Stores the schedules that the bridge carries out. No message repeats a key. */
record ExportScheduleService(Scope scope) implements ExportSchedules {
  private static final String URL = "S3_URL";
  private static final List<String> REQUIRED =
      List.of(URL, "S3_ACCESS_KEY_ID", "S3_SECRET_ACCESS_KEY");
  private static final int MAX_CHARACTERS = 1000;

  @Override
  public Agent schedule(
      String name, Map<String, String> bucket, String passphrase, int everyHours, int keep) {
    TenantError.require(
        everyHours >= 1 && everyHours <= ExportSchedule.MAX_HOURS,
        "the time between exports must be 1 to %d hours".formatted(ExportSchedule.MAX_HOURS));
    TenantError.require(
        keep >= 1 && keep <= ExportSchedule.MAX_KEPT,
        "keep 1 to %d exports".formatted(ExportSchedule.MAX_KEPT));
    TenantError.require(
        passphrase.length() >= ApplicationExport.MIN_PASSPHRASE_CHARACTERS
            && passphrase.length() <= MAX_CHARACTERS,
        "the passphrase must have %d to %d characters"
            .formatted(ApplicationExport.MIN_PASSPHRASE_CHARACTERS, MAX_CHARACTERS));
    var settings = checked(bucket);
    var agent = scope.agent(name);
    Applications.mainOf(agent)
        .ifPresent(
            main -> {
              throw new TenantError(
                  ErrorCode.CONFLICT,
                  "agent %s is a service of %s: export that one".formatted(name, main));
            });
    if (!scope.isBridged()
        && ProjectCopy.find(scope.client(), scope.project(), ProjectCopy.BRIDGE_URL).isEmpty()) {
      throw new TenantError(
          ErrorCode.NOT_OFFERED,
          "scheduled exports need the provider's bridge, and the installation has none: run 'mandala agent export' on a schedule of your own");
    }
    var id = HexId.random(new SecureRandom());
    var owner = scope.isBridged() ? scope.caller() : Parent.PROJECT.text();
    var keys = new ExportKeys(owner, settings, passphrase);
    Scope.retry("the keys of exports", () -> store(name, keys));
    var url = settings.get(URL);
    var newest =
        ExportSchedule.of(agent)
            .filter(before -> before.url().equals(url))
            .map(ExportSchedule::newestAtSeconds)
            .orElse(null);
    return write(
        agent, new ExportSchedule(id, url, everyHours, keep, 0, newest, null).annotation());
  }

  @Override
  public void unschedule(String name) {
    if (scope.resource(Secret.class, ExportKeys.SECRET).get() != null) {
      change(name, null);
    }
    write(scope.agent(name), null);
  }

  /** Without any other variable, such as the key of the database's backups. */
  private static Map<String, String> checked(Map<String, String> bucket) {
    var settings = new TreeMap<>(bucket);
    settings.keySet().removeIf(name -> !REQUIRED.contains(name) && !name.equals("S3_REGION"));
    settings.values().removeIf(value -> value == null || value.isBlank());
    settings.replaceAll((_, value) -> value.strip());
    var missing = REQUIRED.stream().filter(name -> !settings.containsKey(name)).toList();
    TenantError.require(
        missing.isEmpty(), "the bucket's settings lack " + String.join(", ", missing));
    settings.forEach(
        (name, value) ->
            TenantError.require(
                value.matches("[!-~]{1," + MAX_CHARACTERS + "}"),
                "%s must be one word of at most %d ASCII characters"
                    .formatted(name, MAX_CHARACTERS)));
    SettingFile.requireBucketUrl(settings.get(URL));
    return settings;
  }

  private Secret store(String agent, ExportKeys keys) {
    return scope.resource(Secret.class, ExportKeys.SECRET).get() != null
        ? change(agent, keys.entry())
        : scope
            .client()
            .resource(
                new SecretBuilder()
                    .withNewMetadata()
                    .withNamespace(scope.namespace())
                    .withName(ExportKeys.SECRET)
                    .endMetadata()
                    .addToData(agent, keys.entry())
                    .build())
            .create();
  }

  /** Null deletes the entry. Those of agents that are gone are deleted too. */
  private Secret change(String agent, String entry) {
    var secret = scope.resource(Secret.class, ExportKeys.SECRET);
    var entries = new HashMap<String, String>();
    secret.require().getData().keySet().forEach(name -> entries.put(name, null));
    scope.list(Agent.class).forEach(present -> entries.remove(present.getMetadata().getName()));
    entries.put(Scope.checked(agent), entry);
    return scope.manager().merge(secret, Map.of("data", entries));
  }

  /** Null removes the schedule. */
  private Agent write(Agent agent, String schedule) {
    var metadata = Json.object();
    metadata.putObject("annotations").put(ResourceAnnotations.EXPORT_SCHEDULE, schedule);
    metadata.putObject("labels").put(LabelKeys.EXPORTED, schedule == null ? null : "true");
    return scope.manager().merge(scope.client().resource(agent), Map.of("metadata", metadata));
  }
}
