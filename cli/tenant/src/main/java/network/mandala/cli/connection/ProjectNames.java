package network.mandala.cli.connection;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.mandala.identity.HexId;
import network.mandala.kubernetes.tenant.ProjectAddress;

/** The names of the projects that the caller has created or accepted at a bridge. */
public record ProjectNames(Map<String, String> namesById) {
  public static final ProjectNames NONE = new ProjectNames(Map.of());

  /** With a kubeconfig there are none, because commands then take only a Project's own name. */
  public static ProjectNames load(Target at) {
    if (at instanceof Target.Cluster) {
      return NONE;
    }
    var names = new HashMap<String, String>();
    for (var project : at.api().listProjects()) {
      names.put(project.getMetadata().getName(), project.getSpec().displayName());
    }
    return new ProjectNames(names);
  }

  /** Adds projects that are shown beside the caller's, so that no name stands for two. */
  public ProjectNames beside(List<String> ids) {
    var all = new HashMap<>(namesById);
    ids.forEach(id -> all.putIfAbsent(id, ""));
    return new ProjectNames(all);
  }

  /** The projects that a word may mean. An ID means itself, whatever other projects are called. */
  public List<String> idsOf(String word) {
    return HexId.isValid(word)
        ? List.of(word)
        : namesById.keySet().stream()
            .filter(id -> word.equals(id) || word.equals(namesById.get(id)))
            .sorted()
            .toList();
  }

  /** Replaces a generated ID with the project's name, if that name means no other project. */
  public String nameOf(String id) {
    var name = namesById.getOrDefault(id, "");
    return HexId.isValid(id)
            && !name.isBlank()
            && !ProjectAddress.isLabel(name)
            && idsOf(name).equals(List.of(id))
        ? name
        : id;
  }
}
