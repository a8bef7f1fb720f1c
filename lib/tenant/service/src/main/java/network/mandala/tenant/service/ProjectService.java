package network.mandala.tenant.service;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import network.mandala.crds.format.Formats;
import network.mandala.crds.project.Admin;
import network.mandala.crds.project.Contacts;
import network.mandala.crds.project.Project;
import network.mandala.crds.project.ProjectSpec;
import network.mandala.crds.project.TrustedSigner;
import network.mandala.http.Json;
import network.mandala.kubernetes.tenant.ProjectCopy;
import network.mandala.tenant.api.Projects;
import network.mandala.tenant.api.error.TenantError;

/** Changes only the fields of a Project that are its tenants'. */
record ProjectService(Scope scope) implements Projects {
  @Override
  public Project get() {
    var project = scope.readProject();
    return scope.isBridged()
        ? Json.PLAIN.convertValue(ProjectCopy.of(project, project.getStatus()), Project.class)
        : project;
  }

  @Override
  public List<Admin> members() {
    return get().getSpec().admins();
  }

  @Override
  public void putMember(Admin member) {
    TenantError.require(member.identityKey() != null, "a member needs an identityKey");
    change(
        spec ->
            Map.of(
                "admins",
                scope.isBridged()
                    ? AdminChange.put(spec.admins(), member, scope.caller())
                    : AdminChange.putByProvider(spec.admins(), member)));
  }

  @Override
  public void removeMember(String identityKey) {
    change(
        spec -> {
          var others = without(spec, identityKey).toList();
          TenantError.require(
              others.size() < spec.admins().size(),
              "the key %.66s has no role in project %s".formatted(identityKey, scope.project()));
          return Map.of(
              "admins",
              scope.isBridged()
                  ? AdminChange.removed(spec.admins(), identityKey, scope.caller())
                  : others);
        });
  }

  @Override
  public Contacts contacts() {
    return scope.original().getSpec().funding().contacts();
  }

  @Override
  public Contacts setContacts(Contacts contacts) {
    for (var email : contacts.emails()) {
      TenantError.require(
          email.length() <= 254 && email.matches(Formats.EMAIL),
          "that is not an email address: write it like billing@example.com");
    }
    for (var webhook : contacts.webhooks()) {
      TenantError.require(
          webhook.length() <= 500 && webhook.matches(Formats.HTTPS_URL),
          "a webhook must be an https:// URL of at most 500 characters, without a password");
    }
    return change(
            _ ->
                Map.of(
                    "funding",
                    Map.of(
                        "contacts",
                        Map.of("emails", contacts.emails(), "webhooks", contacts.webhooks()))))
        .funding()
        .contacts();
  }

  @Override
  public void trust(TrustedSigner signer) {
    change(
        spec ->
            Map.of(
                "trustedSigners",
                Stream.concat(
                        spec.trustedSigners().stream()
                            .filter(other -> !other.name().equals(signer.name())),
                        Stream.of(signer))
                    .toList()));
  }

  private static Stream<Admin> without(ProjectSpec spec, String key) {
    return spec.admins().stream().filter(admin -> !admin.identityKey().equals(key));
  }

  private ProjectSpec change(Function<ProjectSpec, Map<String, Object>> fields) {
    return Scope.retry(
        "project " + scope.project(),
        () -> {
          var read = scope.original();
          return scope
              .manager()
              .merge(
                  scope.projectResource(),
                  Map.of(
                      "metadata",
                      Map.of("resourceVersion", read.getMetadata().getResourceVersion()),
                      "spec",
                      fields.apply(read.getSpec())))
              .getSpec();
        });
  }
}
