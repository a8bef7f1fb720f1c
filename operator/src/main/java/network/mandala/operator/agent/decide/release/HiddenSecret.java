package network.mandala.operator.agent.decide.release;

import io.fabric8.kubernetes.api.model.EnvVar;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.crds.agent.AgentFile;
import network.mandala.crds.agent.EgressSecret;
import network.mandala.crds.reference.SecretKey;
import network.mandala.operator.agent.decide.observed.Observed;
import network.mandala.operator.reconcile.Hashes;

/**
 * A variable of {@code spec.egress.secrets}. It belongs to no release, so it also holds in a
 * rollback.
 *
 * @param current where its value is; null if the spec has no such secret
 * @param text the value of a variable that was given openly; otherwise null
 * @param sources where it is in the spec and in every release
 * @param files the paths of the files that hold this variable
 */
public record HiddenSecret(
    EgressSecret rule,
    String placeholder,
    SecretKey current,
    String text,
    Set<SecretKey> sources,
    List<String> files) {

  public static List<HiddenSecret> of(Observed observed) {
    return observed.spec().egress().secrets().stream().map(rule -> of(observed, rule)).toList();
  }

  private static HiddenSecret of(Observed observed, EgressSecret rule) {
    var value = new References(observed).valueOf(rule.name());
    var current = value.map(References.Value::secret).orElse(null);
    // A client's Secret has the variable's name as its key, also if a manifest renames the
    // variable.
    var others =
        Stream.concat(
                Stream.of(observed.spec().secretEnv()),
                observed.revisions().stream()
                    .map(revision -> AgentRevision.read(revision).content().secretEnv()))
            .flatMap(variables -> variables.entrySet().stream())
            .filter(
                it -> it.getKey().equals(rule.name()) || it.getValue().key().equals(rule.name()))
            .map(Map.Entry::getValue);
    return new HiddenSecret(
        rule,
        // A stranger can make a program fetch a URL, and must not know what to put into it.
        EgressSecret.PATH.equals(rule.place())
            ? rule.placeholder() + "-" + Hashes.hex(observed.agent().getMetadata().getUid(), 16)
            : rule.placeholder(),
        current,
        current == null ? value.map(References.Value::text).orElse(null) : null,
        Stream.concat(Stream.ofNullable(current), others).collect(Collectors.toSet()),
        observed.spec().files().stream()
            .filter(file -> rule.name().equals(file.variable()))
            .map(AgentFile::path)
            .toList());
  }

  /** Whether the variable reads its value, under whichever name. */
  public boolean isReadBy(EnvVar variable) {
    var source =
        AgentSecrets.isReference(variable) ? variable.getValueFrom().getSecretKeyRef() : null;
    return source != null && sources.contains(new SecretKey(source.getName(), source.getKey()));
  }
}
