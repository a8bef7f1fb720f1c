package network.mandala.bridge.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import network.mandala.agent.spec.GeneratedSecret;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.reference.SecretKey;
import network.mandala.kubernetes.tenant.VolumeTools;
import network.mandala.tenant.api.request.Engine;
import network.mandala.tenant.service.archive.DataPods;

/**
 * Processes of this machine in place of an export's one-off pods, with a folder for each volume.
 * They get the variables that the operator gives those pods.
 */
public record LocalPods(KubernetesClient client, String namespace, Path volumes)
    implements DataPods {
  @Override
  public Shell volume(String name) {
    var spec =
        client.resources(Agent.class).inNamespace(namespace).withName(name).require().getSpec();
    var keys = new HashMap<>(spec.secretEnv());
    spec.generatedSecrets()
        .forEach(secret -> keys.putIfAbsent(secret, new GeneratedSecret(name, secret).key()));
    Stream.ofNullable(spec.egress())
        .flatMap(it -> it.secrets().stream())
        .forEach(hidden -> keys.remove(hidden.name()));
    var variables = new HashMap<>(Map.of(VolumeTools.FOLDER, volumes.resolve(name).toString()));
    variables.put("TMPDIR", volumes.toString());
    keys.forEach(
        (variable, key) -> variables.put(VolumeTools.SECRET_PREFIX + variable, value(key)));
    volumes.resolve(name).toFile().mkdirs();
    return new Local(variables);
  }

  @Override
  public Shell database(String agent, Engine engine) {
    return new Local(Map.of("DATABASE_TOOLS", "printf '%s rows' \"$1\" | gzip"));
  }

  public String value(SecretKey key) {
    var secret = client.secrets().inNamespace(namespace).withName(key.name()).require();
    return new String(Base64.getDecoder().decode(secret.getData().get(key.key())), UTF_8);
  }

  /** Runs commands with only these variables. */
  public record Local(Map<String, String> variables) implements Shell {
    @Override
    public String pipe(List<String> command, InputStream input, OutputStream output)
        throws IOException {
      var builder = new ProcessBuilder(command);
      builder.environment().keySet().retainAll(Set.of("PATH"));
      builder.environment().putAll(variables);
      var process = builder.start();
      try (var in = process.getOutputStream()) {
        input.transferTo(in);
      }
      process.getInputStream().transferTo(output);
      var errors = new String(process.getErrorStream().readAllBytes(), UTF_8);
      if (process.onExit().join().exitValue() != 0) {
        throw new IOException(errors);
      }
      return errors;
    }

    @Override
    public void close() {}
  }
}
