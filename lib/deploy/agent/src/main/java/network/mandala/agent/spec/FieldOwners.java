package network.mandala.agent.spec;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.FieldsV1;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntryBuilder;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import network.mandala.crds.agent.Agent;
import network.mandala.http.Json;
import network.mandala.kubernetes.FieldManager;

/**
 * Reads from an Agent's managedFields, which the API server keeps, who wrote each field last: a
 * push, the operator or another tool. It is the part of {@link FieldOrigins} that no annotation
 * holds. Pure.
 *
 * @param pushers the managers whose applies count as pushes
 * @param settings the paths that {@code agent set} gave
 * @param patched the fields that a push's patch has stated
 */
public record FieldOwners(
    List<ManagedFieldsEntry> entries,
    Set<FieldManager> pushers,
    Set<String> settings,
    FieldSet patched) {
  /** Pushes with a kubeconfig apply as the first, and those with a key as the second. */
  public static final Set<FieldManager> PUSHERS = Set.of(FieldManager.CLI, FieldManager.BRIDGE);

  /** Owns what {@code agent set} has changed, until a pusher adopts it. */
  public static final FieldManager SETTER = new FieldManager("mandala-set");

  /** Owns what a push has changed with a patch, until a pusher adopts it. */
  public static final FieldManager PATCHER = new FieldManager("mandala-push");

  /** The fields that pushes own, from the top of the Agent. */
  public FieldSet pushed() {
    return entries(this::isOfPush).map(this::chosen).reduce(FieldSet.NONE, FieldSet::plus);
  }

  /** The fields of the entries that match, from the top of the Agent. */
  public FieldSet of(Predicate<ManagedFieldsEntry> matches) {
    return entries(matches).map(FieldOwners::fields).reduce(FieldSet.NONE, FieldSet::plus);
  }

  /**
   * The entries with the fields of all pushes under one manager, so that its applies can remove
   * them; empty if they are already. Pushes own the same fields before and after.
   */
  public Optional<List<ManagedFieldsEntry>> adoptedBy(FieldManager manager) {
    return entries(entry -> isOfPush(entry) && !isApplyOf(manager, entry))
        .findAny()
        .map(
            _ ->
                Stream.concat(
                        entries(entry -> !isOfPush(entry)), Stream.of(applyOf(manager, pushed())))
                    .toList());
  }

  /** The entries once a manager has stated these fields, and others keep only those of the spec. */
  public List<ManagedFieldsEntry> after(FieldManager manager, FieldSet stated, FieldSet ofOthers) {
    var others =
        entries(entry -> !isOfPush(entry))
            .map(
                entry -> {
                  var kept = fields(entry).without(List.of("spec")).copy();
                  var spec = fields(entry).at("spec").within(ofOthers).copy();
                  if (!spec.isEmpty()) {
                    kept.set("f:spec", spec);
                  }
                  return entry.edit().withFieldsV1(asFields(kept)).build();
                });
    return Stream.concat(others, Stream.of(applyOf(manager, stated))).toList();
  }

  /** Pushes take over what was set, and say it again, so that it can go with its section. */
  public boolean isOfPush(ManagedFieldsEntry entry) {
    return isOf(SETTER, entry)
        || isOf(PATCHER, entry)
        || pushers.stream().anyMatch(manager -> isApplyOf(manager, entry));
  }

  /** The operator writes the commit but not the URL, and all that it owns is the plan. */
  static boolean isOfOperator(ManagedFieldsEntry entry) {
    return fields(entry).has("spec.source.commit") && !fields(entry).has("spec.source.git.url");
  }

  public static boolean isApplyOf(FieldManager manager, ManagedFieldsEntry entry) {
    return isOf(manager, entry) && "Apply".equals(entry.getOperation());
  }

  private static boolean isOf(FieldManager manager, ManagedFieldsEntry entry) {
    return manager.name().equals(entry.getManager());
  }

  /** Without the defaults that the API server has filled in: no person chose those. */
  private FieldSet chosen(ManagedFieldsEntry entry) {
    if (isOf(PATCHER, entry)) {
      return patched.within(fields(entry));
    }
    if (!isOf(SETTER, entry)) {
      return fields(entry);
    }
    var set = Json.object();
    for (var path : settings) {
      var pointer = "/f:spec" + SpecPath.pointer(path).replace("/", "/f:");
      if (fields(entry).at("spec").has(path)) {
        FieldManager.unite(set.withObject(pointer), fields(entry).at("spec").at(path).fieldsV1());
      }
    }
    return new FieldSet(set);
  }

  private Stream<ManagedFieldsEntry> entries(Predicate<ManagedFieldsEntry> matches) {
    return entries.stream().filter(matches);
  }

  private ManagedFieldsEntry applyOf(FieldManager manager, FieldSet fields) {
    return new ManagedFieldsEntryBuilder()
        .withManager(manager.name())
        .withOperation("Apply")
        .withApiVersion(HasMetadata.getApiVersion(Agent.class))
        .withFieldsType("FieldsV1")
        .withFieldsV1(asFields(fields.copy()))
        .build();
  }

  private static FieldSet fields(ManagedFieldsEntry entry) {
    return FieldSet.parse(Json.PLAIN.valueToTree(entry.getFieldsV1()));
  }

  private static FieldsV1 asFields(JsonNode fields) {
    return Json.PLAIN.convertValue(fields, FieldsV1.class);
  }
}
