package io.distric.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import java.math.BigDecimal;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Creates and checks tickets, with which browsers open event streams. A browser cannot add a key to
 * an {@code EventSource} or a {@code WebSocket}, but it can send a ticket in the URL. A ticket is a
 * signed text that is valid for a minute. Each coordinator can check it, and none has to store it.
 * Thread-safe.
 */
public final class Tickets {

  /** Time within which a ticket opens streams. */
  public static final Duration LIFETIME = Duration.ofMinutes(1);

  private static final String PREFIX = "dt_";
  private static final int PARTS = 3;

  /** Field with the id of the namespace; missing for {@code default}. */
  private static final String NAMESPACE = "namespace";

  /** Part of a filter that selects the events of one client. */
  public static final String CLIENT = "client";

  private final String sharedKey;
  private final Token sharedToken;
  private final Supplier<AccessState> access;
  private final BooleanSupplier current;
  private final InstantSource clock;

  /** Streams that can be opened with a ticket. */
  public enum Stream {
    EVENTS("/api/v1/stream"),
    /** Messages over a WebSocket. */
    MESSAGES("/api/v1/messages"),
    /** The backup of a namespace. Only coordinators create such tickets, for each other. */
    BACKUP("/api/v1/backup");

    private final String path;

    Stream(String path) {
      this.path = path;
    }

    public static Optional<Stream> find(String path) {
      return Arrays.stream(values()).filter(stream -> stream.path.equals(path)).findFirst();
    }

    /** Returns the path of the HTTP API. */
    public String path() {
      return path;
    }

    /** Returns the roles that may open the stream. */
    public Set<Role> roles() {
      return switch (this) {
        case EVENTS -> Role.READERS;
        case MESSAGES -> Role.SENDERS;
        case BACKUP -> Set.of(Role.ADMIN);
      };
    }
  }

  /**
   * Creates the tickets of a node.
   *
   * @param key the key that all coordinators share; empty if clients need none
   * @param holder the client that has this key
   * @param access returns the other access keys
   * @param current whether they are up to date
   */
  public Tickets(
      String key,
      Client holder,
      Supplier<AccessState> access,
      BooleanSupplier current,
      InstantSource clock) {
    this.sharedKey = key;
    this.sharedToken =
        new Token(
            "",
            holder.name(),
            holder.roles(),
            Sha256.hex(key),
            0,
            "",
            0,
            0,
            Set.of(),
            KeyScope.NONE,
            "");
    this.access = access;
    this.current = current;
    this.clock = clock;
  }

  /**
   * Creates a ticket for the holder of a key.
   *
   * @param key a valid key; empty if clients need none
   * @param namespace name of the only namespace in which the ticket is valid
   * @param stream the stream that the ticket opens
   * @param events selects the events that the ticket shows; empty: all
   * @param expiresAt end of its lifetime in milliseconds since the epoch
   */
  public Optional<String> create(
      String key, String namespace, Stream stream, Map<String, String> events, long expiresAt) {
    String hash = Sha256.hex(key);
    Token token = hash.equals(sharedToken.hash()) ? sharedToken : access.get().tokens().get(hash);
    NamespaceInfo info = access.get().namespaces().get(namespace);
    if (token == null || (info == null && !namespace.equals(NamespaceInfo.DEFAULT))) {
      return Optional.empty();
    }
    LinkedHashMap<String, Value> selected = new LinkedHashMap<>();
    events.forEach((name, value) -> selected.put(name, new Value.Text(value)));
    LinkedHashMap<String, Value> fields = new LinkedHashMap<>();
    fields.put("path", new Value.Text(stream.path));
    fields.put("expires_at", Value.Num.of(expiresAt));
    fields.put(CLIENT, Objects.requireNonNullElse(selected.remove(CLIENT), Value.Null.NULL));
    fields.put("events", new Value.Fields(selected));
    if (info != null) {
      fields.put(NAMESPACE, new Value.Text(info.id()));
    }
    String content = token.id() + "." + encode(Json.write(new Value.Fields(fields)));
    return Optional.of(PREFIX + content + "." + encode(sign(content, token)));
  }

  /** Returns whether a client can send messages, with this key or with another one of its keys. */
  public boolean sends(Client client) {
    AccessState state = access.get();
    Optional<String> namespace = Optional.of(client.namespace());
    return client.has(Role.SENDERS)
        || state.tokens().values().stream()
            .filter(token -> state.namespaceName(token.namespaceId()).equals(namespace))
            .filter(token -> token.client().equals(client.name()))
            .anyMatch(token -> !Collections.disjoint(token.roles(), Role.SENDERS));
  }

  /**
   * Returns the client that has a ticket, with only the roles that the stream needs, in the
   * namespace of the ticket. Returns null if the ticket is invalid, and {@link Client#UNCHECKED} if
   * this node may not know its key.
   *
   * @param opened whether the stream is already open: it can outlive its ticket, but not the key
   */
  public @Nullable Client client(String ticket, Stream stream, boolean opened) {
    String[] parts = ticket.split("\\.", -1);
    if (parts.length != PARTS || !parts[0].startsWith(PREFIX)) {
      return null;
    }
    String id = parts[0].substring(PREFIX.length());
    if (!id.isEmpty() && !current.getAsBoolean()) {
      return Client.UNCHECKED;
    }
    Token token = id.isEmpty() ? sharedToken : access.get().token(id).orElse(null);
    long now = clock.millis();
    if (token == null || token.expired(now)) {
      return null;
    }
    String signature = encode(sign(id + "." + parts[1], token));
    if (!MessageDigest.isEqual(signature.getBytes(UTF_8), parts[2].getBytes(UTF_8))) {
      return null;
    }
    Map<String, Value> fields =
        ((Value.Fields) Json.trusted(Base64.getUrlDecoder().decode(parts[1]))).fields();
    boolean valid =
        new Value.Text(stream.path).equals(fields.get("path"))
            && fields.get("expires_at") instanceof Value.Num(BigDecimal end)
            && (opened || end.longValueExact() > now);
    if (!valid || !(fields.get("events") instanceof Value.Fields events)) {
      return null;
    }
    String namespaceId = fields.get(NAMESPACE) instanceof Value.Text(String given) ? given : "";
    Optional<String> namespace = access.get().namespaceName(namespaceId);
    if (namespace.isEmpty()) {
      return current.getAsBoolean() ? null : Client.UNCHECKED;
    }
    return isValidIn(token, namespaceId)
        ? client(token, namespace.get(), stream, events, fields.get(CLIENT))
        : null;
  }

  /** On a node without a shared key, the holder of a key could sign any content. */
  private static boolean isValidIn(Token token, String namespaceId) {
    return token.namespaceId().equals(namespaceId)
        || (token.namespaceId().isEmpty() && token.roles().contains(Role.ADMIN));
  }

  private static Client client(
      Token token, String namespace, Stream stream, Value.Fields selected, @Nullable Value sender) {
    Set<Role> roles = EnumSet.noneOf(Role.class);
    token.roles().stream().filter(stream.roles()::contains).forEach(roles::add);
    Map<String, String> events = new LinkedHashMap<>();
    selected.fields().forEach((name, value) -> events.put(name, ((Value.Text) value).value()));
    if (sender instanceof Value.Text(String name)) {
      events.put(CLIENT, name);
    }
    return new Client(
        token.client(),
        roles,
        events,
        Set.of(),
        token.client(),
        "",
        token.scope(),
        Membership.only(namespace));
  }

  /** Signs with both keys, so that neither a stolen backup nor a weak shared key is enough. */
  private byte[] sign(String content, Token token) {
    String key = Sha256.hex(sharedKey + "\n" + token.hash());
    return Sha256.sign(key.getBytes(UTF_8), content);
  }

  private static String encode(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }
}
