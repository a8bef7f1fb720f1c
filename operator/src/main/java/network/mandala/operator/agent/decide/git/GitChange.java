package network.mandala.operator.agent.decide.git;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import network.mandala.agent.application.Applications;
import network.mandala.crds.agent.Access;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.http.Json;
import network.mandala.operator.agent.decide.observed.ObservedGit;
import network.mandala.operator.reconcile.Labels;

/** What pull requests or a main agent's access make of other Agents. Pure. */
public sealed interface GitChange {
  /** Another service closes with its main agent, without waiting for a fetch. */
  record CloseService(String name) implements GitChange {}

  /** Another service gets the allowed hosts of its main agent, without waiting for a fetch. */
  record RestrictService(String name) implements GitChange {}

  /** Earlier releases recorded pull requests without their repository. */
  record BindPullRequests(String url) implements GitChange {}

  record WritePreview(String name, boolean fork, ObjectNode spec) implements GitChange {}

  record DeletePreview(Agent preview) implements GitChange {}

  /** The changes of other services and of previews. */
  static List<GitChange> ofChildren(ObservedGit observed) {
    var parent = observed.agent();
    var children = observed.children();
    return Stream.of(
            services(parent, children),
            restrictions(parent, children),
            binding(parent),
            previews(parent, children))
        .flatMap(Function.identity())
        .toList();
  }

  private static Stream<GitChange> services(Agent parent, List<Agent> children) {
    if (parent.getSpec().source().git() == null
        || parent.getSpec().effectiveAccess() == Access.PUBLIC) {
      return Stream.empty();
    }
    var access = PlannedAccess.of(parent);
    return children.stream()
        .filter(child -> !Preview.is(child) && !child.isMarkedForDeletion())
        .filter(service -> access.closeService(Json.PLAIN.valueToTree(service)).isPresent())
        .map(service -> new CloseService(service.getMetadata().getName()));
  }

  private static Stream<GitChange> restrictions(Agent parent, List<Agent> children) {
    var egress = parent.getSpec().egress();
    return Applications.servicesOf(parent.getMetadata().getName(), children).stream()
        .filter(_ -> egress != null && parent.getSpec().source().git() != null)
        .filter(
            service ->
                !service.isMarkedForDeletion()
                    && !InheritedEgress.isCurrent(Json.PLAIN.valueToTree(service), egress))
        .map(service -> new RestrictService(service.getMetadata().getName()));
  }

  private static Stream<GitChange> binding(Agent parent) {
    var git = parent.getSpec().source().git();
    var keys = parent.getMetadata().getAnnotations().keySet();
    return git != null
            && !keys.contains(ResourceAnnotations.PULL_REQUESTS_OF)
            && keys.stream()
                .anyMatch(key -> key.startsWith(ResourceAnnotations.PULL_REQUEST_PREFIX))
        ? Stream.of(new BindPullRequests(git.url()))
        : Stream.empty();
  }

  private static Stream<GitChange> previews(Agent parent, List<Agent> children) {
    var changes = new ArrayList<GitChange>();
    var unwanted = new ArrayList<>(children.stream().filter(Preview::is).toList());
    for (var preview : Preview.of(parent)) {
      var live =
          children.stream()
              .filter(child -> child.getMetadata().getName().equals(preview.name()))
              .findFirst();
      // One of another origin has had the project's secrets or a stranger's code, so it goes first.
      if (live.filter(
              child ->
                  Preview.is(child)
                      && preview.fork() == Labels.label(child, LabelKeys.FORK).isEmpty())
          .isEmpty()) {
        live.ifPresent(unwanted::remove);
        if (live.map(Json.PLAIN::<ObjectNode>valueToTree)
            .filter(child -> PlannedAccess.inherit(child, preview.spec()).equals(child))
            .isEmpty()) {
          changes.add(new WritePreview(preview.name(), preview.fork(), preview.spec()));
        }
      }
    }
    return Stream.concat(
        changes.stream(),
        unwanted.stream().filter(child -> !child.isMarkedForDeletion()).map(DeletePreview::new));
  }
}
