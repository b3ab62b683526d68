package io.distric.verticle.http;

import io.distric.access.Client;
import io.distric.access.NamespaceInfo;
import io.distric.access.Role;
import io.distric.access.Tickets;
import io.distric.access.VisibleText;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.config.IngestConfig;
import io.distric.security.NodeTls;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.grpc.server.GrpcServerRequest;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * Identifies clients by their key, {@code Authorization: Bearer dk_…} or {@code X-API-Key}, or by
 * their certificate. Browsers cannot add a key when they open a stream, so they send a {@link
 * Tickets ticket} in the URL. The console sends the token of its login in place of a key or a
 * ticket. If the node has no key, all clients are {@code anonymous}.
 *
 * <p>Each namespace of a node has a gate. It returns clients with only their roles in this
 * namespace; the {@link Client#refusal} of all others is an error. Thread-safe.
 */
public final class KeyGate {

  /** Beginning of the tokens of logins. */
  public static final String LOGIN_PREFIX = "dc_";

  private static final CharSequence API_KEY = HttpHeaders.createOptimized("x-api-key");
  private static final String BEARER = "bearer ";
  static final String TICKET = "ticket";

  private final byte @Nullable [] key;
  private final Client holder;
  private final Keys tokens;
  private final Tickets tickets;
  private final Clients logins;
  private final @Nullable NodeTls tls;
  private final RateLimits rates;
  private final NodeMemory memory;
  private final String namespace;

  /** Empty for {@code default}. */
  private final String namespaceId;

  /**
   * Creates the gate of a node, which is that of {@code default}.
   *
   * @param key the key with all roles; null: clients need no key
   * @param tokens finds clients by other keys
   * @param tickets finds clients by their tickets
   * @param logins finds clients by the {@link #loginToken} and the cookie of their request
   * @param tls finds clients by their certificates; null if the node has no TLS
   * @param config configuration with the limits
   */
  public KeyGate(
      @Nullable String key,
      Keys tokens,
      Tickets tickets,
      Clients logins,
      @Nullable NodeTls tls,
      IngestConfig config) {
    this(key, tokens, tickets, logins, tls, config, NamespaceInfo.DEFAULT, "");
  }

  private KeyGate(
      @Nullable String key,
      Keys tokens,
      Tickets tickets,
      Clients logins,
      @Nullable NodeTls tls,
      IngestConfig config,
      String namespace,
      String namespaceId) {
    this.namespace = namespace;
    this.namespaceId = namespaceId;
    this.key = key == null ? null : key.getBytes(StandardCharsets.UTF_8);
    this.holder = holder(key);
    this.tokens = tokens;
    this.tickets = tickets;
    this.logins = logins;
    this.tls = tls;
    this.rates = new RateLimits(config.ratePerSecond(), config.rateBurst());
    this.memory = new NodeMemory(config);
  }

  /**
   * Returns the gate of another namespace, with its own rates and memory.
   *
   * @param id id of the namespace; the gate refuses all clients when it has been deleted, also if
   *     its name is used again
   */
  public KeyGate forNamespace(String name, String id, IngestConfig config) {
    String text = key == null ? null : new String(key, StandardCharsets.UTF_8);
    return new KeyGate(text, tokens, tickets, logins, tls, config, name, id);
  }

  /**
   * Returns the name of the namespace that a request is for. It may not exist. Without a valid key
   * it is {@code default}, whose gate refuses the request.
   *
   * @throws Refused if the client may not use the namespace that it names, or if this node cannot
   *     check its key
   */
  public String select(HttpServerRequest request) throws Refused {
    return select(sender(request, false), NamespaceHeader.of(request));
  }

  /** Does the same for a gRPC call. */
  public String select(GrpcServerRequest<?, ?> request) throws Refused {
    return select(sender(request), NamespaceHeader.of(request.headers()));
  }

  /**
   * Does the same for the headers of a request.
   *
   * @param session returns the TLS session of the connection, or null
   * @param named value of the header {@code Namespace}
   */
  public String select(
      @Nullable String authorization,
      @Nullable String apiKey,
      Supplier<@Nullable SSLSession> session,
      @Nullable String named)
      throws Refused {
    return select(sender(authorization, apiKey, session), named);
  }

  private static String select(@Nullable Client client, @Nullable String named) throws Refused {
    if (client == null) {
      return NamespaceInfo.DEFAULT;
    }
    if (named == null && !client.isUnchecked() && !client.isOutside()) {
      return client.home();
    }
    Client there = named == null ? client : client.in(named);
    if (there.isUnchecked() || there.isOutside()) {
      Refused.ifPresent(there.refusal(Role.CLIENTS));
    }
    return there.namespace();
  }

  /**
   * Returns a client with its roles in the namespace of this gate.
   *
   * @param named the namespace that its request names, or null
   */
  public @Nullable Client admit(@Nullable Client client, @Nullable String named) {
    if (client == null || client.isUnchecked()) {
      return client;
    }
    if (named != null && !named.equals(namespace)) {
      return client.refused(
          namespace,
          ProblemCode.WRONG_NAMESPACE.problem(
              ("the request names the namespace '%s', but has reached the namespace '%s'; check the"
                      + " name, or leave it out")
                  .formatted(VisibleText.of(named), namespace)));
    }
    return isDeleted()
        ? client.refused(
            namespace,
            ProblemCode.NAMESPACE_NOT_FOUND.problem(
                "the namespace '" + namespace + "' has been deleted; see distric namespace list"))
        : client.in(namespace);
  }

  private boolean isDeleted() {
    if (namespaceId.isEmpty()) {
      return false;
    }
    NamespaceInfo listed = tokens.namespaces().get(namespace);
    return listed == null || !listed.id().equals(namespaceId);
  }

  /** Returns the client that has the key of the node. If the key is null, this is each client. */
  public static Client holder(@Nullable String key) {
    return new Client(key == null ? Client.ANONYMOUS : Client.WITH_NODE_KEY, Role.all());
  }

  /** Returns the certificate of the node. Call it only if the section {@code tls} is set. */
  public NodeTls tls() {
    return Objects.requireNonNull(tls, "TLS is set, but the certificate was not loaded");
  }

  /** Returns true if clients need a key. */
  public boolean asksForKey() {
    return key != null;
  }

  /** Returns whether a request has a key or ticket, valid or not. */
  public boolean hasKey(HttpServerRequest request) {
    return given(request) != null || ticketOf(request).isPresent() || loginToken(request) != null;
  }

  /** Returns the rate limits of the clients, which all servers of the node share. */
  public RateLimits rates() {
    return rates;
  }

  /** Returns the memory for messages, which all servers of the node share. */
  public NodeMemory memory() {
    return memory;
  }

  /** Returns the client of a request, or null if its key or ticket is invalid. */
  public @Nullable Client identify(HttpServerRequest request) {
    return identify(request, false);
  }

  /** Returns the client that opened a stream, or null if its key has become invalid. */
  public @Nullable Client identifyAgain(HttpServerRequest request) {
    return identify(request, true);
  }

  /** Also accepts an expired ticket if the request has {@code opened} its stream. */
  private @Nullable Client identify(HttpServerRequest request, boolean opened) {
    Client client = sender(request, opened);
    // The ticket of an admin does not lead into other namespaces, as the key does.
    return admit(
        hasTicket(request) ? ofTicket(client, namespace) : client, NamespaceHeader.of(request));
  }

  private static boolean hasTicket(HttpServerRequest request) {
    return ticketOf(request).filter(ticket -> !ticket.startsWith(LOGIN_PREFIX)).isPresent();
  }

  /** Returns the sender of a request with its roles in all namespaces. */
  private @Nullable Client sender(HttpServerRequest request, boolean opened) {
    Client loggedIn = loginToken(request) == null ? null : logins.identify(request);
    if (loggedIn != null) {
      return loggedIn;
    }
    Optional<String> ticket = ticketOf(request);
    if (ticket.isPresent()) {
      Tickets.Stream stream = Tickets.Stream.find(HttpResponses.path(request)).orElseThrow();
      return ofTicket(tickets.client(ticket.get(), stream, opened), NamespaceHeader.of(request));
    }
    return key == null
        ? holder
        : sender(
            request.getHeader(HttpHeaders.AUTHORIZATION),
            request.getHeader(API_KEY),
            request.connection()::sslSession);
  }

  private static @Nullable Client ofTicket(@Nullable Client client, @Nullable String named) {
    if (client == null
        || client.isUnchecked()
        || named == null
        || named.equals(client.namespace())) {
      return client;
    }
    return client.refused(
        named,
        ProblemCode.WRONG_NAMESPACE.problem(
            "the ticket is for the namespace '%s', not for '%s'; create a ticket there"
                .formatted(client.namespace(), VisibleText.of(named))));
  }

  /** Returns the client of a gRPC call, or null if its key is invalid. */
  public @Nullable Client identify(GrpcServerRequest<?, ?> request) {
    return admit(sender(request), NamespaceHeader.of(request.headers()));
  }

  private @Nullable Client sender(GrpcServerRequest<?, ?> request) {
    return sender(
        request.headers().get("authorization"),
        request.headers().get("x-api-key"),
        request.connection()::sslSession);
  }

  /**
   * Returns the valid key of a request, or an empty text if clients need none. Returns no value if
   * the client has a certificate instead.
   */
  public Optional<String> keyOf(HttpServerRequest request) {
    return key == null ? Optional.of("") : Optional.ofNullable(given(request));
  }

  /**
   * Returns why the sender of a request may not send messages, or null if it may.
   *
   * @param client the sender, see {@link #identify(HttpServerRequest)}
   */
  public @Nullable Problem refusal(HttpServerRequest request, @Nullable Client client) {
    if (client == null) {
      return unauthorized(request);
    }
    Problem refusal = refusal(client);
    if (refusal == null && request.query() != null) {
      // An explanation shows the conditions of rules.
      return "true".equals(request.getParam("explain")) ? refusalToExplain(client) : null;
    }
    return refusal;
  }

  private static @Nullable Problem refusalToExplain(Client client) {
    Problem refusal = client.refusal(Role.READERS);
    return refusal == null ? OperationScope.CLOSED.refusal(client, "explainMessage", "") : refusal;
  }

  /** Returns why a client may not send messages, or null if it may. */
  public @Nullable Problem refusal(@Nullable Client client) {
    return client == null ? unauthorized() : client.refusal(Role.SENDERS);
  }

  /** Returns the name of a client. Throws if the client may not send messages. */
  public Client requireSender(@Nullable Client client) throws Refused {
    if (client == null) {
      throw new Refused(unauthorized());
    }
    Refused.ifPresent(client.refusal(Role.SENDERS));
    return client;
  }

  /** Returns the error for a request without a valid key. It has the fault of an access token. */
  public Problem unauthorized(HttpServerRequest request) {
    return unauthorized(request.getHeader(HttpHeaders.AUTHORIZATION), request.getHeader(API_KEY));
  }

  /** Does the same for the headers of a request. */
  public Problem unauthorized(@Nullable String authorization, @Nullable String apiKey) {
    return Optional.ofNullable(given(authorization, apiKey))
        .flatMap(tokens::tokenFault)
        .map(BearerChallenge::refusedToken)
        .orElseGet(this::unauthorized);
  }

  /** Returns the error for clients without a valid key. */
  public Problem unauthorized() {
    return ProblemCode.UNAUTHORIZED.problem(
        "the request has no valid key; send Authorization: Bearer dk_… or X-API-Key: dk_… with the"
            + " key in the data folder, or with one from distric token create. A ticket is"
            + " valid for one minute, and only for streams. Logins and access tokens expire");
  }

  /** Returns the client that sent these headers, or null if it may not send messages. */
  public @Nullable Client client(@Nullable String authorization, @Nullable String apiKey) {
    Client client = admit(sender(authorization, apiKey), null);
    return client == null || client.refusal(Role.SENDERS) != null ? null : client;
  }

  /**
   * Returns the client with these headers, or with the certificate of the connection if there is no
   * key. Null if neither is valid.
   *
   * @param session returns the TLS session of the connection, or null
   */
  public @Nullable Client identify(
      @Nullable String authorization,
      @Nullable String apiKey,
      Supplier<@Nullable SSLSession> session) {
    return admit(sender(authorization, apiKey, session), null);
  }

  private @Nullable Client sender(
      @Nullable String authorization,
      @Nullable String apiKey,
      Supplier<@Nullable SSLSession> session) {
    Client client = sender(authorization, apiKey);
    return client == null && tls != null && given(authorization, apiKey) == null
        ? tls.client(session.get())
        : client;
  }

  private @Nullable Client sender(@Nullable String authorization, @Nullable String apiKey) {
    if (key == null) {
      return holder;
    }
    String given = given(authorization, apiKey);
    if (given == null) {
      return null;
    }
    return isOwnKey(given) ? holder : tokens.client(given);
  }

  /** Returns whether a text is the key of the node. An empty text is no key. */
  public boolean isOwnKey(String given) {
    return key != null
        && !given.isBlank()
        && MessageDigest.isEqual(key, given.getBytes(StandardCharsets.UTF_8));
  }

  /** Returns the token of a login that a request has in place of a key or a ticket, or null. */
  public static @Nullable String loginToken(HttpServerRequest request) {
    String given = given(request);
    if (given == null && request.query() != null && HttpMethod.GET.equals(request.method())) {
      given = request.getParam(TICKET);
    }
    return given != null && given.startsWith(LOGIN_PREFIX) ? given : null;
  }

  /** Returns the ticket of a request that opens a stream. Other requests have none. */
  private static Optional<String> ticketOf(HttpServerRequest request) {
    boolean possible =
        request.query() != null
            && HttpMethod.GET.equals(request.method())
            && Tickets.Stream.find(HttpResponses.path(request)).isPresent();
    return possible ? Optional.ofNullable(request.getParam(TICKET)) : Optional.empty();
  }

  private static @Nullable String given(HttpServerRequest request) {
    return given(request.getHeader(HttpHeaders.AUTHORIZATION), request.getHeader(API_KEY));
  }

  private static @Nullable String given(@Nullable String authorization, @Nullable String apiKey) {
    if (authorization != null && authorization.regionMatches(true, 0, BEARER, 0, BEARER.length())) {
      return authorization.substring(BEARER.length()).trim();
    }
    return apiKey;
  }
}
