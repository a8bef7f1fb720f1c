package network.mandala.bridge.v2;

import io.fabric8.generator.annotation.Default;
import network.mandala.bridge.domain.DomainClaims;
import network.mandala.bridge.domain.ProjectDomain;
import network.mandala.bridge.route.Call;
import network.mandala.crds.agent.DomainTarget;
import network.mandala.crds.project.Project;
import network.mandala.tenant.api.schema.Omittable;
import network.mandala.tenant.api.schema.OneOf;

/** The custom domains of a project. */
public record DomainResource(DomainClaims claims) {
  record DomainChoice(
      @Omittable("Target component. Default agent.")
          @OneOf(namesOf = DomainTarget.class)
          @Default("agent")
          DomainTarget leadsTo) {}

  record DomainView(String host, @OneOf(namesOf = DomainTarget.class) String leadsTo) {
    static DomainView of(ProjectDomain domain) {
      return new DomainView(domain.host(), Member.word(domain.target()));
    }
  }

  @Route(value = "GET /v2/projects/:id/domains", like = "domain.list")
  @Route.Doc("List custom domains.")
  Page<DomainView> listDomains(Project project, Parameters.None query) {
    return new Page<>(claims.of(project).stream().map(DomainView::of).toList(), null);
  }

  /** Looks for the proof, for some seconds at most. */
  @Route(value = "PUT /v2/projects/:id/domains/:host", like = "domain.add")
  @Route.Doc(
      "Add a custom domain, verified by a TXT record. If the record is missing, the error says which one to create.")
  DomainView putDomain(Call call, Project project, Fields<DomainChoice> body) {
    V2Access.requireCreatedHere(project);
    var target = body.read().leadsTo();
    return DomainView.of(
        new ProjectDomain(claims.require(project, call.variable("host"), target), target));
  }

  @Route(value = "DELETE /v2/projects/:id/domains/:host", like = "domain.remove")
  @Route.Doc("Remove a custom domain.")
  Removed removeDomain(Call call, Project project) {
    if (!claims.release(project, call.variable("host"))) {
      throw Problem.notFound("The project does not have this domain");
    }
    return new Removed(call.variable("host"));
  }
}
