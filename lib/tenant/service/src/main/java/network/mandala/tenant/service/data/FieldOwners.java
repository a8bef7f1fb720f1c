package network.mandala.tenant.service.data;

import com.fasterxml.jackson.core.JsonProcessingException;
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
import network.mandala.agent.spec.DeployedAgent;
import network.mandala.agent.spec.FieldSet;
import network.mandala.agent.spec.SetFields;
import network.mandala.agent.spec.SourcePlan;
import network.mandala.agent.spec.SpecPath;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.http.Json;
import network.mandala.kubernetes.FieldManager;

/**
 * Reads from an Agent's managedFields which of its fields belong to pushes. Pure.
 *
 * @param pushers the managers whose applies count as pushes
 */
public record FieldOwners(HasMetadata agent, Set<FieldManager> pushers) {
  /** Owns what a push has changed with a patch, until a pusher adopts it. */
  static final FieldManager PATCHER = new FieldManager("mandala-push");

  /** Of pushes with a key and with a kubeconfig. */
  public static FieldOwners of(HasMetadata agent) {
    return new FieldOwners(agent, Set.of(FieldManager.CLI, FieldManager.BRIDGE));
  }

  /** From the top of the Agent. */
  public FieldSet pushed() {
    return entries(this::isOfPush).map(this::chosen).reduce(FieldSet.NONE, FieldSet::plus);
  }

  /** The fields of the entries that match, from the top of the Agent. */
  FieldSet of(Predicate<ManagedFieldsEntry> matches) {
    return entries(matches).map(FieldOwners::fields).reduce(FieldSet.NONE, FieldSet::plus);
  }

  DeployedAgent deployed(Agent typed) {
    var source = typed.getSpec().source();
    // A repository's other services have only a commit of it.
    var kind =
        source.commit() != null && !typed.getMetadata().getOwnerReferences().isEmpty()
            ? SourcePlan.Kind.REPOSITORY
            : SourcePlan.Kind.of(Json.PLAIN.valueToTree(source));
    // The operator writes the commit but not the URL, and all that it owns is the plan.
    Predicate<ManagedFieldsEntry> isOfOperator =
        entry ->
            kind == SourcePlan.Kind.REPOSITORY
                && fields(entry).has("spec.source.commit")
                && !fields(entry).has("spec.source.git.url");
    return new DeployedAgent(
        kind,
        SetFields.of(typed),
        pushed().at("spec"),
        of(isOfOperator.and(entry -> !isOfPush(entry))).at("spec"),
        of(isOfOperator.or(this::isOfPush).negate()).at("spec"));
  }

  /**
   * The entries with the fields of all pushes under one manager, so that its applies can remove
   * them; empty if they are already. Pushes own the same fields before and after.
   */
  Optional<List<ManagedFieldsEntry>> adoptedBy(FieldManager manager) {
    return entries(entry -> isOfPush(entry) && !isApplyOf(manager, entry))
        .findAny()
        .map(
            _ ->
                Stream.concat(
                        entries(entry -> !isOfPush(entry)), Stream.of(applyOf(manager, pushed())))
                    .toList());
  }

  /** The entries once a manager has stated these fields, and others keep only those of the spec. */
  List<ManagedFieldsEntry> after(FieldManager manager, FieldSet stated, FieldSet ofOthers) {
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
  boolean isOfPush(ManagedFieldsEntry entry) {
    return isOf(SetFields.MANAGER, entry)
        || isOf(PATCHER, entry)
        || pushers.stream().anyMatch(manager -> isApplyOf(manager, entry));
  }

  static boolean isApplyOf(FieldManager manager, ManagedFieldsEntry entry) {
    return isOf(manager, entry) && "Apply".equals(entry.getOperation());
  }

  private static boolean isOf(FieldManager manager, ManagedFieldsEntry entry) {
    return manager.name().equals(entry.getManager());
  }

  /** Without the defaults that the API server has filled in: no person chose those. */
  private FieldSet chosen(ManagedFieldsEntry entry) {
    if (isOf(PATCHER, entry)) {
      return patched().within(fields(entry));
    }
    if (!isOf(SetFields.MANAGER, entry)) {
      return fields(entry);
    }
    var set = Json.object();
    for (var path : SetFields.listed(agent)) {
      var pointer = "/f:spec" + SpecPath.pointer(path).replace("/", "/f:");
      if (fields(entry).at("spec").has(path)) {
        FieldManager.unite(set.withObject(pointer), fields(entry).at("spec").at(path).fieldsV1());
      }
    }
    return new FieldSet(set);
  }

  private FieldSet patched() {
    try {
      return FieldSet.parse(
          Json.PLAIN.readTree(
              agent
                  .getMetadata()
                  .getAnnotations()
                  .getOrDefault(ResourceAnnotations.PATCHED_FIELDS, "{}")));
    } catch (JsonProcessingException editedByHand) {
      return FieldSet.NONE;
    }
  }

  private Stream<ManagedFieldsEntry> entries(Predicate<ManagedFieldsEntry> matches) {
    return Stream.ofNullable(agent.getMetadata().getManagedFields())
        .flatMap(List::stream)
        .filter(matches);
  }

  private ManagedFieldsEntry applyOf(FieldManager manager, FieldSet fields) {
    return new ManagedFieldsEntryBuilder()
        .withManager(manager.name())
        .withOperation("Apply")
        .withApiVersion(agent.getApiVersion())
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
