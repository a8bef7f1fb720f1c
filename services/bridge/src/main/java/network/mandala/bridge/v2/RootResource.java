package network.mandala.bridge.v2;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Supplier;
import network.mandala.bridge.info.MarketClient;
import network.mandala.bridge.info.Offer;
import network.mandala.bridge.info.Offers;
import network.mandala.bridge.info.OpenNetwork;
import network.mandala.bridge.route.Call;
import network.mandala.bridge.user.Users;
import network.mandala.crds.format.Formats;
import network.mandala.runtime.http.Reply;

/** The routes outside any project: registration, the offer and API documentation. */
public record RootResource(
    Users users, Offers offers, MarketClient market, Supplier<byte[]> document) {
  record Registration(
      @Pattern(Formats.IDENTITY_KEY) @JsonPropertyDescription("The key.") String identityKey) {}

  record ProblemTypeView(
      @JsonPropertyDescription("Relative URL.") String type, String title, int status) {}

  /** Idempotent. */
  @Route("PUT /v2/registration")
  @Route.Doc(
      "Register a key. Needed only before others add the key to a project through /api/v1. Creating a project also registers it.")
  Registration register(Call call, Empty body) {
    users.register(call.identity());
    return new Registration(call.identity().hex());
  }

  @Route(value = "GET /v2/offer", open = true)
  @Route.Doc("Get the provider's prices, models and templates.")
  Offer getOffer() {
    return offers.get();
  }

  @Route(value = "GET /v2/network", open = true)
  @Route.Doc("Get the ways into the open network, and the other providers that this one knows.")
  OpenNetwork getNetwork() {
    return market.network();
  }

  @Route(value = "GET /v2/openapi.json", open = true)
  @Route.Doc("Get this document.")
  @Route.Success(text = "The document.", body = Object.class)
  Reply getDocument() {
    return new Reply(
        200,
        Map.of("content-type", "application/json", "cache-control", "max-age=300"),
        document.get());
  }

  @Route(value = "GET /v2/problems/:type", open = true)
  @Route.Doc("Describe a problem type.")
  ProblemTypeView getProblemType(Map<String, String> variables) {
    var type =
        Arrays.stream(ProblemType.values())
            .filter(known -> known.word().equals(variables.get("type")))
            .findFirst()
            .orElseThrow(() -> Problem.notFound("There is no such type of problem"));
    return new ProblemTypeView(type.uri(), type.title(), type.status());
  }
}
