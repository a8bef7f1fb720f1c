package network.mandala.bridge.call;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import network.mandala.access.AccessApi;
import network.mandala.access.AccessApi.Answer;
import network.mandala.access.AccessApi.Credit;
import network.mandala.access.AccessApi.Credited;
import network.mandala.access.AccessApi.Handshake;
import network.mandala.access.AccessApi.Held;
import network.mandala.access.AccessApi.HoldBySignature;
import network.mandala.access.AccessApi.Settle;
import network.mandala.access.AccessApi.SettleSigned;
import network.mandala.access.AccessApi.Settled;
import network.mandala.accounting.receipt.CallReceipt;
import network.mandala.bridge.access.Answers;
import network.mandala.bridge.auth.Caller;
import network.mandala.bridge.limit.Limits;
import network.mandala.bridge.payment.PaymentEndpoints;
import network.mandala.identity.InvalidKey;
import network.mandala.identity.PublicKey;
import network.mandala.runtime.http.Refusal;
import network.mandala.runtime.http.Reply;

/**
 * Calls by AuthFetch: free for members, and otherwise paid by BRC-105.
 *
 * @param isMember of a project, by identity key
 * @param refusedKeys that the provider does not serve
 */
public record SignedCalls(
    AgentSessions sessions,
    ApiPaths apiPaths,
    Limits limits,
    BiPredicate<String, String> isMember,
    Set<String> refusedKeys,
    WalletPayments wallets,
    CallHolds holds) {
  /** What the provider says to a wallet, and an agent must not. */
  private static final List<String> RESERVED_HEADERS =
      List.of("x-bsv-auth", "x-bsv-payment", "x-bsv-mandala");

  public Answer handshake(Handshake message) {
    try {
      limits.handshake(message.clientAddress());
      return Answers.of(sessions.shakeHands(message.target(), orEmpty(message.body())));
    } catch (Refusal refusal) {
      return Answers.of(refusal.reply());
    }
  }

  public Held hold(HoldBySignature message) {
    var target = message.call().target();
    Caller caller;
    try {
      caller = sessions.verify(target, message.request());
    } catch (Refusal unauthenticated) {
      return refused(unauthenticated.reply());
    }
    if (apiPaths.contains(message.request().method(), message.request().path())) {
      var why =
          "This path belongs to the provider's API, so no agent may answer a signed request for it";
      return refused(CallRefusals.of(421, "ERR_PATH_RESERVED", why).reply());
    }
    try {
      return admit(message, caller);
    } catch (Refusal refusal) {
      return refused(sessions.sign(target, caller, refusal.reply()));
    }
  }

  private Held admit(HoldBySignature message, Caller caller) {
    var call = message.call();
    var identity = caller.identity();
    var payment = message.request().headers().get(PaymentEndpoints.HEADER);
    if (refusedKeys.contains(identity.hex())) {
      throw CallRefusals.of(403, "ERR_KEY_REFUSED", "The provider does not serve this key");
    }
    // Refusing a new payment would lose it, and each needs a prefix from a request that was
    // counted.
    if (payment == null || wallets.topUps().isKnown(payment)) {
      limits.call(identity);
    }
    if (payment != null) {
      wallets.credit(call, identity, payment);
    }
    if (!holds.bounded(() -> sessions.accept(caller, CallHolds.lifetimeOf(call)))) {
      throw CallRefusals.of(
          401, "ERR_AUTH_FAILED", "The nonce was used before: a request is answered once");
    }
    var name = "key:" + identity.hex();
    if (isMember.test(call.target().project(), identity.hex())) {
      return new Held(name, 0, null);
    }
    if (message.membersOnly()) {
      throw CallRefusals.of(
          403, "ERR_NOT_A_MEMBER", "Only members of its project may call this agent");
    }
    var receipts = call.priceSatoshis() > 0 ? wallets.hold(call, identity) : null;
    return new Held(name, call.priceSatoshis(), null, receipts);
  }

  public Credited credit(Credit message) {
    try {
      var payer = PublicKey.parse(message.identityKey());
      var prefix = wallets.topUps().findUnrecordedPrefix(payer, message.payment());
      if (prefix.isEmpty()) {
        return new Credited(false, true);
      }
      var account = wallets.findAsked(payer, prefix.get());
      if (account.isEmpty()) {
        // Its prefix may be from before a key was replaced, and nothing else can spend its coins.
        return new Credited(false, false, true);
      }
      return refusedKeys.contains(payer.hex())
          ? new Credited(false, false)
          : wallets.creditUnrecorded(account.get(), message.payment());
    } catch (InvalidKey _) {
      return new Credited(false, true);
    }
  }

  public Settled settle(SettleSigned message) {
    return answer(message, holds::settle);
  }

  public Settled sign(SettleSigned message) {
    return answer(message, holds::prepare);
  }

  /** An answer that cannot be signed is of no use to its caller, and is not charged. */
  private Settled answer(SettleSigned message, Function<Settle, Optional<CallReceipt>> receiptOf) {
    Caller caller;
    try {
      caller = sessions.findAccepted(message.target(), message.requestHeaders());
    } catch (Refusal unknown) {
      release(message);
      // Not a 401, after which AuthFetch would send the request again.
      return replacedBy(Reply.error(502, "The answer cannot be signed. It was not charged"));
    }
    try {
      return settled(message, caller, receiptOf);
    } catch (Refusal refusal) {
      return replacedBy(sessions.sign(message.target(), caller, refusal.reply()));
    }
  }

  private Settled settled(
      SettleSigned message, Caller caller, Function<Settle, Optional<CallReceipt>> receiptOf) {
    var answer = message.answer();
    // AuthFetch would pay whatever the agent asks.
    if (answer.status() == 402) {
      release(message);
      throw CallRefusals.of(
          502,
          "ERR_AGENT_ASKED_FOR_PAYMENT",
          "The agent answered 402, which only the provider may send. The call was not charged");
    }
    var own = new HashMap<>(answer.headers());
    boolean forged = own.keySet().removeIf(SignedCalls::isReserved);
    var reply = new Reply(answer.status(), own, orEmpty(answer.body()));
    var receipt = receiptOf.apply(message.settle());
    if (receipt.isPresent()) {
      var header = receipt.get().header();
      // AuthFetch shows its caller only the headers that are signed.
      reply =
          reply
              .with(AccessApi.RECEIPT, header)
              .with("x-bsv-mandala-receipt", header)
              .with("x-bsv-payment-satoshis-paid", Long.toString(receipt.get().body().satoshis()));
    }
    var signed = sessions.sign(message.target(), caller, reply);
    if (forged) {
      return replacedBy(signed);
    }
    var added = new HashMap<>(signed.headers());
    added.entrySet().removeAll(own.entrySet());
    return new Settled(added, null);
  }

  private void release(SettleSigned message) {
    holds.settle(new Settle(message.settle().callId(), false));
  }

  private static boolean isReserved(String header) {
    return RESERVED_HEADERS.stream().anyMatch(header.toLowerCase(Locale.ROOT)::startsWith);
  }

  private static Held refused(Reply reply) {
    return new Held(null, 0, Answers.of(reply));
  }

  private static Settled replacedBy(Reply reply) {
    return new Settled(Map.of(), Answers.of(reply));
  }

  private static byte[] orEmpty(byte[] body) {
    return body == null ? new byte[0] : body;
  }
}
