package network.mandala.operator.agent.decide.workload;

import io.fabric8.kubernetes.api.model.EnvFromSource;
import io.fabric8.kubernetes.api.model.EnvFromSourceBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import network.mandala.crds.agent.AgentSpec;
import network.mandala.crds.agent.AgentType;
import network.mandala.crds.reference.EnvSource;
import network.mandala.operator.agent.decide.observed.AgentNames;
import network.mandala.operator.agent.decide.observed.AgentSettings;
import network.mandala.operator.agent.decide.release.DatabaseUse;
import network.mandala.operator.agent.decide.release.EnvironmentSecret;
import network.mandala.operator.agent.decide.release.ModelAccess;
import network.mandala.operator.agent.decide.release.PodCredentials;
import network.mandala.operator.agent.decide.release.ReleaseContent;
import network.mandala.operator.build.BuildVariables;
import network.mandala.operator.database.DatabaseEngine;
import network.mandala.operator.database.DatabaseEnvironment;

/** The environment variables of an agent's container. */
public record ContainerEnvironment(
    AgentNames agent, AgentSpec spec, AgentSettings settings, PodCredentials credentials) {

  static final String TRUST_FOLDER = "/etc/mandala/trust";

  List<EnvFromSource> envFrom(ReleaseContent content) {
    var sources = new ArrayList<EnvFromSource>();
    content.envFrom().forEach(source -> sources.add(envFrom(source)));
    if (!content.envSecret().isEmpty()) {
      // The last source takes precedence.
      sources.add(
          new EnvFromSourceBuilder()
              .withNewSecretRef()
              .withName(content.envSecret())
              .endSecretRef()
              .build());
    }
    return sources;
  }

  static EnvFromSource envFrom(EnvSource source) {
    return source.secretRef() != null
        ? new EnvFromSourceBuilder()
            .withNewSecretRef()
            .withName(source.secretRef().name())
            .endSecretRef()
            .build()
        : new EnvFromSourceBuilder()
            .withNewConfigMapRef()
            .withName(source.configMapRef().name())
            .endConfigMapRef()
            .build();
  }

  /** These take precedence over {@code spec.env} and {@code spec.envFrom}. */
  List<EnvVar> env(ReleaseContent content) {
    var variables = new TreeMap<String, String>();
    if (content.hasPort()) {
      variables.put("PORT", String.valueOf(content.ports().getFirst()));
      if (spec.type() == AgentType.AGIDENTITY) {
        // It does not read PORT.
        variables.put("AUTH_SERVER_PORT", variables.get("PORT"));
        variables.put("HEALTH_PORT", variables.get("PORT"));
      }
      variables.put("MANDALA_URL", agent.url());
      var proxies = settings.ingress().trustedProxies();
      if (!proxies.isEmpty()) {
        variables.put("MANDALA_TRUSTED_PROXIES", String.join(",", proxies));
      }
      platformVariables()
          .forEach(
              (name, value) -> {
                if (!EnvironmentSecret.gives(spec, name)) {
                  variables.put(name, value);
                }
              });
    }
    if (content.isScheduled()
        && !content.schedule().timeZone().matches("(Etc/)?UTC")
        && !EnvironmentSecret.gives(spec, "TZ")) {
      variables.put("TZ", content.schedule().timeZone());
    }
    variables.put("MANDALA_AGENT", agent.name());
    variables.put("MANDALA_PROJECT", agent.project());
    if (content.hasVolume() && isBuiltFromLanguage() && !EnvironmentSecret.gives(spec, "HOME")) {
      // Programs keep their settings and data there. Our images have nothing in it.
      variables.put("HOME", content.mountPath());
    }
    if (content.hasFrontend()) {
      variables.put("MANDALA_FRONTEND_ORIGINS", agent.frontendOrigins());
    }
    if (settings.trustBundle()) {
      BuildVariables.TRUST_VARIABLES.forEach(name -> variables.put(name, TRUST_FOLDER + "/ca.crt"));
    }
    var all = new LinkedHashMap<String, EnvVar>();
    Stream.of(
            variables.entrySet().stream()
                .map(variable -> new EnvVar(variable.getKey(), variable.getValue(), null)),
            ofSecrets(content),
            content.databases().stream().flatMap(use -> ofDatabase(use)),
            ofModels(content),
            content.connectionsOrNone().values().entrySet().stream()
                .map(value -> new EnvVar(value.getKey(), value.getValue(), null)))
        .flatMap(Function.identity())
        .forEach(variable -> all.putIfAbsent(variable.getName(), variable));
    return List.copyOf(all.values());
  }

  private boolean isBuiltFromLanguage() {
    return switch (spec.runtime()) {
      case null -> false;
      case DOCKER, BUILDPACKS, STATIC -> false;
      case NODE, PYTHON, GO, RUST, RUBY, JAVA, PHP, DOTNET -> true;
    };
  }

  /** Programs written for Render or Railway read their allowed host from these. */
  private Map<String, String> platformVariables() {
    var url = agent.url();
    return Map.of(
        "RENDER_EXTERNAL_HOSTNAME", agent.host(),
        "RENDER_EXTERNAL_URL", url.substring(0, url.length() - 1),
        "RAILWAY_PUBLIC_DOMAIN", agent.host());
  }

  private Stream<EnvVar> ofDatabase(DatabaseUse use) {
    return DatabaseEngine.parse(use.engine()).stream()
        .flatMap(
            engine ->
                use.variables().stream()
                    .map(name -> DatabaseEnvironment.variable(agent.name(), engine, name)));
  }

  private Stream<EnvVar> ofSecrets(ReleaseContent content) {
    var variables = new TreeMap<>(content.secretEnv());
    variables.putAll(content.connectionsOrNone().secrets());
    credentials
        .secrets()
        .forEach(
            (name, current) -> {
              // A variable that refers to this one reads the same Secret under another name.
              variables.replaceAll(
                  (_, own) -> own.equals(content.secretEnv().get(name)) ? current : own);
              variables.put(name, current);
            });
    return variables.entrySet().stream()
        .map(
            variable ->
                new EnvVarBuilder()
                    .withName(variable.getKey())
                    .withNewValueFrom()
                    .withNewSecretKeyRef()
                    .withName(variable.getValue().name())
                    .withKey(variable.getValue().key())
                    .endSecretKeyRef()
                    .endValueFrom()
                    .build());
  }

  private Stream<EnvVar> ofModels(ReleaseContent content) {
    return content.models().stream()
        .map(
            name ->
                name.equals(ModelAccess.URL)
                    ? new EnvVar(ModelAccess.URL, settings.modelsUrl(), null)
                    : modelKey(name));
  }

  /** Optional, because a rollback may happen after the key was removed. */
  private EnvVar modelKey(String variable) {
    return new EnvVarBuilder()
        .withName(variable)
        .withNewValueFrom()
        .withNewSecretKeyRef()
        .withName(ModelAccess.secretName(agent.name()))
        .withKey(variable)
        .withOptional(true)
        .endSecretKeyRef()
        .endValueFrom()
        .build();
  }
}
