package network.mandala.bridge.route;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import network.mandala.runtime.http.IncomingRequest;
import network.mandala.runtime.http.Refusal;
import network.mandala.runtime.http.Reply;

/** Matches requests to handlers. Built once, then read-only. */
public final class Routes {
  private static final String BEARER = "Bearer ";

  private final List<Entry<Handler>> signed = new ArrayList<>();
  private final List<Entry<OpenHandler>> open = new ArrayList<>();

  private final Map<String, UnaryOperator<Reply>> forms = new HashMap<>();
  private final Set<String> reading = new HashSet<>();
  private final Set<String> forAnyActor = new HashSet<>();

  private Predicate<String> bearerPaths = _ -> false;
  private Function<String, TokenCaller> tokens;
  private Function<String, SessionCaller> sessions;
  private SessionGuard sessionGuard;

  private Consumer<String> actorCheck = _ -> {};

  private record Entry<H>(String method, PathTemplate path, H handler) {}

  /**
   * @param path as it was given, with its variables
   */
  record Found<H>(H handler, String path, Map<String, String> variables) {}

  /** Adds a route that requires a signature. */
  public Routes post(String path, Handler handler) {
    return signed("POST", path, handler);
  }

  /** Adds a route that requires a signature. */
  public Routes signed(String method, String path, Handler handler) {
    signed.add(new Entry<>(method, PathTemplate.of(path), handler));
    return this;
  }

  /**
   * Lets a bearer token stand for the signature below a path. {@code verify} refuses a wrong one.
   */
  public Routes tokens(String prefix, Function<String, TokenCaller> verify) {
    bearerPaths = path -> path.startsWith(prefix);
    tokens = verify;
    return this;
  }

  /** Also accepts the tokens of signed-in browsers, wherever {@link #tokens} count. */
  public Routes sessions(Function<String, SessionCaller> verify, SessionGuard guard) {
    sessions = verify;
    sessionGuard = guard;
    return this;
  }

  /** The check of a request's token; empty if it has none that counts. */
  Optional<Supplier<TokenCaller>> tokenOf(IncomingRequest request) {
    return bearerOf(request).map(token -> () -> tokens.apply(token));
  }

  /** The same for a browser's token. */
  Optional<Supplier<SessionCaller>> sessionOf(IncomingRequest request) {
    return bearerOf(request)
        .filter(token -> sessions != null && token.startsWith(SessionCaller.TOKEN_PREFIX))
        .map(token -> () -> sessions.apply(token));
  }

  SessionGuard sessionGuard() {
    return sessionGuard;
  }

  private Optional<String> bearerOf(IncomingRequest request) {
    return request
        .header("authorization")
        .filter(header -> header.regionMatches(true, 0, BEARER, 0, BEARER.length()))
        .filter(
            _ ->
                bearerPaths.test(request.path())
                    && request.header("x-bsv-auth-request-id").isEmpty())
        .map(header -> header.substring(BEARER.length()));
  }

  /** Sets a check of {@link Call#actor} that runs before every signed route, and may refuse. */
  public Routes checkingActors(Consumer<String> check) {
    actorCheck = check;
    return this;
  }

  /** Exempts routes that take access away from the check of actors, by method and path. */
  public Routes forAnyActor(String... routes) {
    forAnyActor.addAll(List.of(routes));
    return this;
  }

  /** Adds a public route. */
  public Routes open(String method, String path, OpenHandler handler) {
    open.add(new Entry<>(method, PathTemplate.of(path), handler));
    return this;
  }

  /**
   * Sets the error format below a path, including errors of the pipeline itself.
   *
   * @param prefix ends with a slash
   */
  public Routes form(String prefix, UnaryOperator<Reply> form) {
    forms.put(prefix, form);
    return this;
  }

  /** Marks POST routes as read-only. All others are audited, which is the safe default. */
  public Routes reading(String... paths) {
    reading.addAll(List.of(paths));
    return this;
  }

  /** Whether a call of this method at a path, as it was given, may change anything. */
  public boolean changes(String method, String path) {
    return !method.equals("GET") && !reading.contains(path);
  }

  UnaryOperator<Reply> formOf(String path) {
    return forms.entrySet().stream()
        .filter(entry -> path.startsWith(entry.getKey()))
        .map(Map.Entry::getValue)
        .findFirst()
        .orElse(UnaryOperator.identity());
  }

  /** The methods and paths that callers sign for, as they were given. */
  public List<String> signedPaths() {
    return signed.stream().map(entry -> entry.method + " " + entry.path).toList();
  }

  /** The methods and paths for anybody. */
  public List<String> openPaths() {
    return open.stream().map(entry -> entry.method + " " + entry.path).toList();
  }

  Optional<Found<OpenHandler>> findOpen(String method, String path) {
    var segments = PathTemplate.split(path);
    return open.stream()
        .filter(entry -> entry.method.equals(method))
        .flatMap(
            entry ->
                entry
                    .path
                    .match(segments)
                    .map(v -> new Found<>(entry.handler, entry.path.toString(), v))
                    .stream())
        .findFirst();
  }

  /**
   * @throws Refusal 404 or 405, to be signed
   */
  Found<Handler> getSigned(String method, String path) {
    var segments = PathTemplate.split(path);
    var methods = new TreeSet<String>();
    for (var entry : signed) {
      var variables = entry.path.match(segments);
      if (variables.isPresent()) {
        if (entry.method.equals(method)) {
          Handler checked =
              call -> {
                if (!forAnyActor.contains(method + " " + entry.path)) {
                  actorCheck.accept(call.actor());
                }
                return entry.handler.answer(call);
              };
          return new Found<>(checked, entry.path.toString(), variables.get());
        }
        methods.add(entry.method);
      }
    }
    if (methods.isEmpty()) {
      throw Refusal.of(404, "Not found");
    }
    throw new Refusal(
        Reply.error(405, "Method not allowed")
            .with("allow", methods.stream().collect(Collectors.joining(", "))));
  }
}
