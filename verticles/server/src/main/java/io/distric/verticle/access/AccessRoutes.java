package io.distric.verticle.access;

import io.distric.access.Client;
import io.distric.access.KeyScope;
import io.distric.access.People;
import io.distric.access.Role;
import io.distric.access.Sha256;
import io.distric.access.Token;
import io.distric.access.TokenChange;
import io.distric.api.ProblemCode;
import io.distric.catalog.keys.AccessService;
import io.distric.catalog.keys.NamespaceAccess;
import io.distric.catalog.log.Author;
import io.distric.cause.ReleasedTexts;
import io.distric.codec.JsonText;
import io.distric.dsl.ast.RoleNames;
import io.distric.dsl.value.Value;
import io.distric.verticle.http.HttpResponses;
import io.distric.verticle.http.Warnings;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.JsonBody;
import io.distric.verticle.route.Routes;
import java.security.SecureRandom;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Routes for access keys and the audit log. */
final class AccessRoutes implements Routes {

  private static final int BODY_BYTES_MAX = 4 << 10;
  private static final Set<String> BODY_KEYS =
      Set.of("client", "roles", "expires_at", ScopeJson.FIELD);
  private static final int TOKENS_MAX = 1_000;
  private static final int ROLES_MAX = 32;
  private static final int ID_BYTES = 4;
  private static final int SECRET_BYTES = 32;
  private static final int INFLIGHT_MAX = 8;
  private static final Pattern CLIENT = Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{N}._@-]{0,63}");

  private final NamespaceAccess access;
  private final AuditRoute audit;
  private final BlockingReads threads = new BlockingReads(INFLIGHT_MAX);
  private final SecureRandom random = new SecureRandom();
  private final InstantSource clock = InstantSource.system();

  /** Records that others are about to write to the audit log. */
  @FunctionalInterface
  interface PendingRecords {
    /** Blocks until the log has them, or until a time limit has passed. */
    void await() throws InterruptedException;
  }

  /** Creates the routes of {@code default}. */
  AccessRoutes(AccessService access, PendingRecords pending) {
    this(NamespaceAccess.ofDefault(access), pending);
  }

  /** Creates the routes of a namespace. */
  AccessRoutes(NamespaceAccess access, PendingRecords pending) {
    this.audit = new AuditRoute(access.own(), pending, threads);
    this.access = access;
  }

  @Override
  public void bind(Handlers handlers) {
    handlers.on("listTokens", call -> threads.json(call, this::tokens));
    handlers.on("createToken", this::create);
    handlers.on("revokeToken", this::revoke);
    handlers.on("listAudit", audit::list);
    handlers.on("getIdentity", AccessRoutes::identity);
  }

  private static void identity(Call call) {
    Client client = call.client();
    JsonText out = new JsonText(2048).object().name("client").text(client.name());
    out.name("namespace").text(client.namespace());
    out.name("roles").texts(client.shownRoles());
    if (People.isPerson(client.name())) {
      out.name("name").text(client.displayName()).name("groups_note").text(client.groupsNote());
    }
    ScopeJson.write(out, client.scope());
    out.name("events").object();
    new TreeMap<>(client.events()).forEach((name, value) -> out.name(name).text(value));
    out.endObject().name("operations").texts(call.allowedOperations());
    HttpResponses.json(call.request(), 200, out.endObject());
  }

  private JsonText tokens() {
    JsonText out = new JsonText(1024).object().name("tokens").list();
    access.administeredKeys().forEach(token -> write(out, token, namespaceOf(token)).endObject());
    return out.endList().endObject();
  }

  private void create(Call call) {
    Author author = call.author();
    JsonBody.read(
        call, BODY_BYTES_MAX, BODY_KEYS, threads, body -> create(author, body, call.warnings()));
  }

  private JsonText create(Author author, JsonBody body, Warnings warnings)
      throws InterruptedException {
    String client = body.text("client");
    if (!CLIENT.matcher(client).matches()) {
      throw RefusedException.badParameter(
          "'client' must have 1 to 64 letters, digits, '.', '_', '@' or '-'", "client");
    }
    if (access.keys().size() >= TOKENS_MAX) {
      throw RefusedException.badParameter(
          "there are already " + TOKENS_MAX + " access keys; revoke unused ones", "client");
    }
    String id = unusedId();
    String key = "dk_" + id + "_" + hex(SECRET_BYTES);
    long now = clock.millis();
    Set<Role> builtIn = EnumSet.noneOf(Role.class);
    Set<String> named = new TreeSet<>();
    for (String role : roles(body)) {
      Role.find(role).ifPresentOrElse(builtIn::add, () -> named.add(role));
    }
    if (builtIn.contains(Role.METRICS) && !access.cluster().isUpgraded()) {
      // A node of level 12 cannot read a log with this role.
      throw RefusedException.badParameter(
          "the role metrics:read needs 'distric cluster finish-upgrade'; until then, use viewer",
          "roles");
    }
    named.forEach(role -> Role.confusion(role).ifPresent(warnings::add));
    KeyScope scope = ScopeJson.read(body.fields().fields().get(ScopeJson.FIELD), builtIn);
    Token token =
        new Token(
            id,
            client,
            builtIn,
            Sha256.hex(key),
            now,
            author.who(),
            expiry(body),
            0,
            named,
            scope,
            access.id());
    if (token.expired(now)) {
      throw RefusedException.badParameter("'expires_at' is in the past", "expires_at");
    }
    String roles =
        String.join(", ", token.roleWords()) + (scope.isLimited() ? " (" + scope + ")" : "");
    String what =
        ReleasedTexts.CREATE_KEY
            + "%s for client '%s' with the roles %s".formatted(id, client, roles);
    RefusedException.ifPresent(
        access.changeKey(author, access.name(), what, new TokenChange.Create(token)));
    JsonText out = new JsonText(512);
    return write(out, token, access.name()).name("key").text(key).endObject();
  }

  /** The ids of all namespaces must differ, because a revocation names only the id. */
  private String unusedId() {
    String id = hex(ID_BYTES);
    while (access.cluster().state().token(id).isPresent()) {
      id = hex(ID_BYTES);
    }
    return id;
  }

  /** Returns the built-in and the named roles of a request. */
  private static List<String> roles(JsonBody body) {
    if (!(body.fields().fields().get("roles") instanceof Value.Items(var words))
        || words.isEmpty()) {
      throw RefusedException.badParameter(
          "the body needs \"roles\", a list with some of " + Role.words(Role.all()), "roles");
    }
    List<String> roles =
        words.stream().map(word -> word instanceof Value.Text(String given) ? given : "").toList();
    if (roles.stream().allMatch(role -> Role.find(role).isEmpty())) {
      throw RefusedException.badParameter(
          ("a key needs a built-in role, and '%s' is none. If it is a role of your own, add a"
                  + " built-in one, such as client. The built-in roles are %s")
              .formatted(roles.getFirst(), Role.words(Role.all())),
          "roles");
    }
    if (roles.size() > ROLES_MAX) {
      throw RefusedException.badParameter(
          "a key can have at most " + ROLES_MAX + " roles", "roles");
    }
    for (String role : roles) {
      if (!RoleNames.isValid(role) && Role.find(role).isEmpty()) {
        throw RefusedException.badParameter(
            "invalid role '%s'; %s".formatted(role, RoleNames.FORM), "roles");
      }
    }
    return roles;
  }

  private static long expiry(JsonBody body) {
    if (!body.fields().fields().containsKey("expires_at")) {
      return 0;
    }
    try {
      return Instant.parse(body.text("expires_at")).toEpochMilli();
    } catch (DateTimeException | ArithmeticException e) {
      throw RefusedException.badParameter(
          "'expires_at' must be a time such as 2027-01-31T00:00:00Z", "expires_at");
    }
  }

  private void revoke(Call call) {
    Author author = call.author();
    String id = call.pathParam("id");
    threads.json(call, () -> revoke(author, id));
  }

  private JsonText revoke(Author author, String id) throws InterruptedException {
    // The gate of the catalog confirms only the namespace's own log, which has no keys.
    if (find(id).isEmpty() && !access.isDefault() && !access.cluster().catchUp()) {
      throw new RefusedException(
          ProblemCode.CATALOG_UNAVAILABLE.retry(
              "this node may not know the newest keys; try again, or ask another coordinator", 1));
    }
    Token token =
        find(id)
            .orElseThrow(
                () ->
                    new RefusedException(
                        ProblemCode.TOKEN_NOT_FOUND.problem(
                            "there is no access key with the id '" + id + "'")));
    String namespace = namespaceOf(token);
    String what = ReleasedTexts.REVOKE_KEY + "%s of client '%s'".formatted(id, token.client());
    RefusedException.ifPresent(
        access.changeKey(author, namespace, what, new TokenChange.Revoke(id)));
    return write(new JsonText(512), token, namespace).endObject();
  }

  private Optional<Token> find(String id) {
    return access.administeredKeys().stream().filter(token -> token.id().equals(id)).findFirst();
  }

  /** Returns the id in place of the name if the namespace is being deleted. */
  private String namespaceOf(Token token) {
    return access.cluster().state().namespaceName(token.namespaceId()).orElse(token.namespaceId());
  }

  private String hex(int bytes) {
    byte[] secret = new byte[bytes];
    random.nextBytes(secret);
    return HexFormat.of().formatHex(secret);
  }

  /** Writes an access key without the end of its object. */
  private static JsonText write(JsonText out, Token token, String namespace) {
    out.object().name("token_id").text(token.id());
    out.name("client").text(token.client());
    out.name("namespace").text(namespace);
    out.name("roles").texts(token.roleWords());
    ScopeJson.write(out, token.scope());
    out.name("created_at").time(token.createdAt());
    out.name("created_by").text(token.createdBy());
    out.name("expires_at").timeOrNothing(token.expiresAt());
    return out.name("used_at").timeOrNothing(token.usedAt());
  }
}
