package network.mandala.bridge.project;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import network.mandala.bridge.log.JdbiProjectLogs;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.crds.project.Admin;
import network.mandala.crds.project.KeyHolders;
import network.mandala.crds.project.Project;
import network.mandala.crds.project.ProjectSpec;
import network.mandala.crds.project.Role;
import network.mandala.kubernetes.tenant.ProjectAddress;
import network.mandala.tenant.service.AddressLabels;

/** The steps that create a project, with the caller as owner. */
public final class ProjectCreation {
  /** Characters of a name. */
  public static final int LONGEST_NAME = 100;

  private final ProjectStore projects;
  private final JdbiProjectLogs logs;
  private final SignUp signUp;
  private final UnfundedProjectQuota quota;
  private final UnpaidLimit unpaid;
  private final ProjectKeyring keyring;
  private final AddressLabels labels;

  public ProjectCreation(
      ProjectStore projects,
      JdbiProjectLogs logs,
      SignUp signUp,
      UnfundedProjectQuota quota,
      UnpaidLimit unpaid,
      ProjectKeyring keyring,
      AddressLabels labels) {
    this.projects = projects;
    this.logs = logs;
    this.signUp = signUp;
    this.quota = quota;
    this.unpaid = unpaid;
    this.keyring = keyring;
    this.labels = labels;
  }

  /**
   * Admits the request and stores its Project.
   *
   * @param isAbandoned whether an earlier request left that ID without a Project
   */
  Project create(ProjectRequest request, String id, Predicate<String> isAbandoned) {
    signUp.releaseWelcomes(request.owner(), isAbandoned);
    var known = projects.of(request.owner());
    boolean isKnown = signUp.admit(request, known);
    var project = desired(id, request, signUp.settings().template());
    Runnable create =
        () -> quota.createWithinQuota(request.owner(), id, known, () -> store(project, request));
    // Strangers who fill the limit must not lock out the provider's tenants.
    if (isKnown) {
      create.run();
    } else {
      unpaid.addProject(create);
    }
    logs.add(id, Optional.empty(), "Project created");
    return projects.find(id).orElse(project);
  }

  /** Waits until the project is usable, and gives it its wallet key. Idempotent. */
  Project complete(Project created, ProjectRequest request) {
    var timeout = signUp.settings().readyTimeout();
    var project =
        timeout.isZero() ? created : new ProjectReadiness(projects).await(created, timeout);
    if (request.key() != null) {
      keyring.keep(project, request.key());
    }
    if (request.isFunded()) {
      projects.awaitVisible(keyring.start(project));
    }
    return project;
  }

  private void store(Project project, ProjectRequest request) {
    var metadata = project.getMetadata();
    var deposit = signUp.claimTerms(request.owner(), metadata.getName());
    var annotations = new HashMap<String, String>();
    deposit.ifPresent(
        satoshis ->
            annotations.put(ResourceAnnotations.FIRST_DEPOSIT_SATOSHIS, Long.toString(satoshis)));
    if (request.wantsAddress() && signUp.settings().readableAddresses()) {
      annotations.putAll(
          new ProjectAddress(labels.claim(project), true).annotation(metadata.getName()));
    }
    metadata.setAnnotations(annotations);
    if (deposit.isPresent() && request.storesKey()) {
      unpaid.addNamespace(() -> projects.create(project));
    } else {
      projects.create(project);
    }
  }

  static Project desired(String id, ProjectRequest request, ProjectTemplate template) {
    var project = new Project();
    project.setMetadata(new ObjectMetaBuilder().withName(id).build());
    project.setSpec(
        new ProjectSpec(
            request.name(),
            request.network(),
            List.of(new Admin(request.owner().hex(), Role.OWNER)),
            template.quota(),
            template.funding(),
            template.isolation(),
            null,
            request.storesKey() ? new KeyHolders(null, null, true) : null));
    return project;
  }
}
