package network.mandala.bridge.v2;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import network.mandala.access.AccessApi;
import network.mandala.access.AccessApi.Target;
import network.mandala.bridge.access.AgentSignIns;
import network.mandala.bridge.access.Allowance;
import network.mandala.bridge.access.SignInHosts;
import network.mandala.bridge.project.ProjectStore;
import network.mandala.bridge.route.Call;
import network.mandala.bridge.session.SignedTokens;
import network.mandala.bridge.tenant.Tenants;
import network.mandala.crds.agent.CallPrice;
import network.mandala.crds.project.Project;
import network.mandala.http.Json;
import network.mandala.identity.Sha256;
import network.mandala.tenant.api.ProjectApi;
import network.mandala.tenant.api.schema.DateTime;

/**
 * Lets a signed-in browser pay one agent from a project's balance, and sends it on to that agent.
 */
public record AllowanceResource(
    ProjectStore projects,
    Tenants tenants,
    AgentSignIns signIns,
    SignedTokens tokens,
    Clock clock) {
  private static final int ID_BYTES = 16;

  record NewAllowance(
      @Size(max = 63) @JsonPropertyDescription("The agent's project.") String project,
      @Size(max = 63) String agent,
      @Size(max = 253) @JsonPropertyDescription("Where the browser calls it.") String host,
      @Size(max = 512) @JsonPropertyDescription("As the agent's host sent it.") String state,
      @Min(1) @Max(CallPrice.MAX_SATOSHIS) @JsonPropertyDescription("For one call.")
          long maxPriceSatoshis,
      @Min(1) @Max(CallPrice.MAX_SATOSHIS) @JsonPropertyDescription("For all calls.")
          long budgetSatoshis) {}

  record AllowanceView(
      @JsonPropertyDescription("Where the browser goes next. Valid once, for 60 seconds.")
          String url,
      @JsonPropertyDescription("`key.revoke` ends the allowance.") long keyId,
      @DateTime String expiresAt) {}

  @Route(value = "POST /v2/projects/:id/allowances", like = "key.create")
  @Route.Doc(
      "Let a browser pay an agent. Needs a recent session of an admin of the project that pays.")
  @Route.Header(text = IdempotencyKey.SAME_RESULT)
  @Route.Success(status = 201)
  @Route.Refuses(status = 409, when = "The agent is on another network, or the month is ending.")
  WithHeader<AllowanceView> createAllowance(Call call, Project payer, NewAllowance body) {
    var target = new Target(body.project(), body.agent(), body.host());
    if (call.session() == null) {
      throw Problem.forbidden(
          "Only a browser's session gets an allowance: a program pays with an API key");
    }
    var origin = originOf(target, payer);
    var allowance = allowanceOf(call, payer);
    var service = tenants.service(call.actor(), payer).with(allowance.secrets(tokens));
    var key =
        new ProjectApi(service, payer.getMetadata().getName())
            .credentials()
            .createKey(
                "browser at " + target.agent(),
                body.budgetSatoshis(),
                0,
                lifetimeSeconds(),
                body.maxPriceSatoshis(),
                List.of(target.project() + "/" + target.agent()));
    var code = signIns.createCode(call.session(), target, body.state(), allowance);
    var url = origin + AccessApi.SIGN_IN_PATH + "?code=" + code;
    return WithHeader.noStore(new AllowanceView(url, key.id(), key.expiresAt()));
  }

  /** A stranger gets one answer for all that is not for sale, and so learns of no other agent. */
  private String originOf(Target target, Project payer) {
    var payee =
        Optional.of(target.project())
            .filter(name -> name.matches("[a-z0-9-]+"))
            .flatMap(projects::findNamed);
    var origin =
        payee
            .flatMap(project -> projects.findAgent(project, target.agent()))
            .filter(agent -> agent.getSpec().price() != null)
            .flatMap(agent -> SignInHosts.originOf(agent, target.host()))
            .orElseThrow(
                () ->
                    Problem.notFound(
                        "No such agent has a price at %s. Open the agent's address again"
                            .formatted(Problem.shortened(target.host()))));
    if (payee.orElseThrow().getSpec().network() != payer.getSpec().network()) {
      throw Problem.conflict(
          "The agent is paid on another network than this project's. Choose another project");
    }
    return origin;
  }

  /** A repeated request gets the same allowance, and so no second budget. */
  private static Allowance allowanceOf(Call call, Project payer) {
    var once = IdempotencyKey.of(call).orElseGet(() -> UUID.randomUUID().toString());
    var request = Json.text(List.of(payer.getMetadata().getUid(), call.actor(), once, call.body()));
    var digest = Sha256.of(request.getBytes(StandardCharsets.UTF_8));
    return new Allowance(HexFormat.of().formatHex(digest, 0, ID_BYTES));
  }

  private long lifetimeSeconds() {
    long seconds = Allowance.lifetimeSeconds(clock.instant());
    if (seconds == 0) {
      throw Problem.conflict(
          "An allowance ends with its month, and this month is ending. Try again in a minute");
    }
    return seconds;
  }
}
