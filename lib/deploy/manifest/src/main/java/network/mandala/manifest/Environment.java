package network.mandala.manifest;

import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import network.mandala.crds.reference.SecretKey;

/**
 * The variables of a manifest. Each name is in one of them.
 *
 * @param texts opaque
 * @param references to values in Secrets
 * @param secrets whose values a person gives, not the manifest
 */
record Environment(
    Map<String, String> texts, Map<String, SecretKey> references, Set<String> secrets) {
  static final Environment NONE = new Environment(Map.of(), Map.of(), Set.of());

  Environment {
    texts = Collections.unmodifiableMap(new TreeMap<>(texts));
    references = Collections.unmodifiableMap(new TreeMap<>(references));
    secrets = Collections.unmodifiableSet(new TreeSet<>(secrets));
  }

  Set<String> names() {
    var names = new TreeSet<>(texts.keySet());
    names.addAll(references.keySet());
    names.addAll(secrets);
    return names;
  }

  /** With what others have besides. */
  Environment over(Environment others) {
    var names = names();
    var allTexts = new TreeMap<>(others.texts);
    allTexts.keySet().removeAll(names);
    allTexts.putAll(texts);
    var allReferences = new TreeMap<>(others.references);
    allReferences.keySet().removeAll(names);
    allReferences.putAll(references);
    var allSecrets = new TreeSet<>(others.secrets);
    allSecrets.removeAll(names);
    allSecrets.addAll(secrets);
    return new Environment(allTexts, allReferences, allSecrets);
  }
}
