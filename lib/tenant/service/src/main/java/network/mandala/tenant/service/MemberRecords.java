package network.mandala.tenant.service;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.core.JsonProcessingException;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.crds.project.Admin;
import network.mandala.crds.project.Project;
import network.mandala.crds.project.Role;
import network.mandala.http.Json;

/**
 * The labels and invitation links of a project. They are an annotation of the Project, so that one
 * write adds a member and uses the link up, or removes a member with their links. Pure.
 *
 * @param labels by identity key, the oldest first
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record MemberRecords(Map<String, String> labels, List<Link> links) {

  private static final MemberRecords NONE = new MemberRecords(null, null);
  private static final int ID_DIGITS = 8;

  /** Releases and the audit log still name those who have left. */
  private static final int FORMER_MEMBERS = 50;

  /**
   * @param hash of its code, which names the project
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  record Link(String hash, Role role, String label, String createdBy, long expiresEpochSecond) {

    String id() {
      return idOf(hash);
    }

    boolean isBackedBy(List<Admin> members) {
      return AdminChange.find(members, createdBy)
          .filter(
              maker ->
                  maker.role() == Role.OWNER || (maker.role() == Role.ADMIN && role != Role.OWNER))
          .isPresent();
    }
  }

  public MemberRecords {
    labels = labels == null ? Map.of() : Collections.unmodifiableMap(new LinkedHashMap<>(labels));
    links = links == null ? List.of() : List.copyOf(links);
  }

  static String idOf(String hash) {
    return hash.substring(0, ID_DIGITS);
  }

  /** Those that are in force. */
  static MemberRecords of(Project project, Instant now) {
    return stored(project).among(project.getSpec().admins(), now);
  }

  /**
   * The merge patch that deletes what has ended, so that it stays ended if its member comes back.
   * Empty if there is nothing to delete.
   */
  public static Optional<Map<String, Object>> cleanup(Project project, Instant now) {
    return Optional.of(of(project, now))
        .filter(live -> !live.equals(stored(project)))
        .map(live -> Map.of("metadata", live.metadata(project)));
  }

  /** The annotation after a restore: a link may have been used or revoked since the backup. */
  public static String withoutLinks(String annotation) {
    return Json.text(new MemberRecords(parse(annotation).labels(), null));
  }

  private static MemberRecords stored(Project project) {
    return Optional.ofNullable(project.getMetadata().getAnnotations())
        .map(all -> all.get(ResourceAnnotations.MEMBERS))
        .map(MemberRecords::parse)
        .orElse(NONE);
  }

  private static MemberRecords parse(String text) {
    try {
      return Objects.requireNonNullElse(Json.PLAIN.readValue(text, MemberRecords.class), NONE);
    } catch (JsonProcessingException editedByTheProvider) {
      return NONE;
    }
  }

  MemberRecords among(List<Admin> members, Instant now) {
    var kept = new LinkedHashMap<>(labels);
    labels.keySet().stream()
        .filter(key -> AdminChange.find(members, key).isEmpty())
        .toList()
        .reversed()
        .stream()
        .skip(FORMER_MEMBERS)
        .forEach(kept::remove);
    return new MemberRecords(
        kept,
        links.stream()
            .filter(
                link ->
                    link.isBackedBy(members) && now.getEpochSecond() < link.expiresEpochSecond())
            .toList());
  }

  /** An empty label removes the member's. */
  MemberRecords withLabel(String identityKey, String label) {
    var changed = new LinkedHashMap<>(labels);
    changed.compute(identityKey, (_, _) -> label.isEmpty() ? null : label);
    return new MemberRecords(changed, links);
  }

  MemberRecords with(Link link) {
    return new MemberRecords(labels, Stream.concat(links.stream(), Stream.of(link)).toList());
  }

  MemberRecords without(Link link) {
    return new MemberRecords(labels, links.stream().filter(it -> !it.equals(link)).toList());
  }

  /** For a merge patch that fails if the Project has changed since it was read. */
  Map<String, Object> metadata(Project read) {
    return Map.of(
        "resourceVersion",
        read.getMetadata().getResourceVersion(),
        "annotations",
        Json.object().put(ResourceAnnotations.MEMBERS, equals(NONE) ? null : Json.text(this)));
  }
}
