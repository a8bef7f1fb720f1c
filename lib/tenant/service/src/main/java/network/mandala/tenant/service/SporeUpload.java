package network.mandala.tenant.service;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.project.Namespaces;
import network.mandala.crds.reference.NamedObject;
import network.mandala.crds.spore.SporeFile;
import network.mandala.identity.Sha256;

/**
 * The files of one {@code run} in an immutable Secret, which the operator adopts and later deletes.
 * Equal files have equal names, so running again changes nothing, and other files start a rollout.
 *
 * @param entries of {@code spec.files}
 */
record SporeUpload(Secret secret, List<SporeFile> entries) {
  private static final int NAME_BYTES = 8;

  /**
   * @param key known only to those who may write for the project, so that the name does not confirm
   *     a guess of the contents
   */
  static SporeUpload of(String project, String spore, Map<String, byte[]> files, String key) {
    var encoded = new TreeMap<String, String>();
    files.forEach(
        (path, content) -> encoded.put(path, Base64.getEncoder().encodeToString(content)));
    var name = new NamedObject(spore + "-files-" + digits(encoded.toString(), key));
    var data = new TreeMap<String, String>();
    var entries = new ArrayList<SporeFile>();
    encoded.forEach(
        (path, content) -> {
          var entry = new SporeFile(path, name, null, "file-" + entries.size());
          data.put(entry.key(), content);
          entries.add(entry);
        });
    var secret =
        new SecretBuilder()
            .withNewMetadata()
            .withName(name.name())
            .withNamespace(Namespaces.ofProject(project))
            .addToLabels("app.kubernetes.io/managed-by", "mandala")
            .addToLabels(LabelKeys.PROJECT, project)
            .addToLabels(LabelKeys.SPORE, spore)
            .endMetadata()
            .withImmutable(true)
            .withData(data)
            .build();
    return new SporeUpload(secret, List.copyOf(entries));
  }

  private static String digits(String text, String key) {
    var mac =
        Sha256.hmac(key.getBytes(StandardCharsets.UTF_8), text.getBytes(StandardCharsets.UTF_8));
    return HexFormat.of().formatHex(mac, 0, NAME_BYTES);
  }

  @Override
  public String toString() {
    return secret.getMetadata().getName();
  }
}
