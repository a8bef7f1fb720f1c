package network.mandala.activator.access;

import java.io.IOException;
import network.mandala.access.AccessApi.Answer;
import network.mandala.access.AccessApi.Target;
import network.mandala.access.AccessRequest;
import network.mandala.crds.agent.PathPrice;
import network.mandala.http.Json;

/** The bridge words its refusals for the holder of an API key. These are for a visitor. Pure. */
final class AllowanceRefusals {
  private AllowanceRefusals() {}

  /** A failure that a new allowance cannot help stays as it is. */
  static Throwable explain(
      Throwable failure, Target target, PathPrice price, AccessRequest request) {
    return failure instanceof Refusal refusal
            && (refusal.outcome() == Outcome.UNAUTHENTICATED
                || refusal.outcome() == Outcome.PAYMENT_REQUIRED)
        ? Refusal.paymentRequired(target, price, request, notice(refusal.answer()))
        : failure;
  }

  private static String notice(Answer answer) {
    return switch (code(answer)) {
      case "ERR_BUDGET_SPENT" -> "You have reached the limit that you set for this agent.";
      case "ERR_PRICE_TOO_HIGH" -> "This price is higher than the one that you agreed to.";
      case "ERR_INSUFFICIENT_FUNDS" -> "Your project's balance is too low. Top it up first.";
      case "ERR_SPENDING_LIMIT" -> "Your project has reached its daily spending limit.";
      case "ERR_PROJECT_BLOCKED" -> "The provider has blocked your project.";
      default -> "Your allowance for this agent has ended.";
    };
  }

  static String code(Answer answer) {
    try {
      return Json.PLAIN.readTree(answer.body()).path("code").asText();
    } catch (IOException _) {
      return "";
    }
  }
}
