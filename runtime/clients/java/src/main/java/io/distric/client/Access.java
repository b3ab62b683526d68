package io.distric.client;

import io.distric.client.model.AccessKey;
import io.distric.client.model.AuditEntry;
import io.distric.client.model.Identity;
import io.distric.client.model.KeyScope;
import io.distric.client.model.Ticket;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Manages access keys and tickets, and reads the audit log. */
public final class Access {

  private final Transport transport;

  Access(Transport transport) {
    this.transport = transport;
  }

  /** Returns the name and the roles of this client. */
  public Identity identity() {
    return transport.call(Request.get("/identity"), Identity::new);
  }

  /** Lists the access keys, without their secrets. */
  public List<AccessKey> keys() {
    return transport.list(Request.get("/tokens"), "tokens", AccessKey::new);
  }

  /**
   * Creates an access key. Only this answer has its secret.
   *
   * @param roles such as {@code client}, {@code viewer} or {@code operator}
   * @param expiresAt null: never
   */
  public AccessKey createKey(String client, List<String> roles, @Nullable Instant expiresAt) {
    return createKey(client, roles, expiresAt, KeyScope.NONE);
  }

  /** Creates an access key whose roles are limited by a scope. */
  public AccessKey createKey(
      String client, List<String> roles, @Nullable Instant expiresAt, KeyScope scope) {
    return create(client, roles, expiresAt, scope.fields());
  }

  /**
   * Creates an access key that may not read data, such as inputs, results and error texts.
   *
   * @param roles {@code viewer} or {@code operator}, and roles of your own
   */
  public AccessKey createKeyWithoutData(
      String client, List<String> roles, @Nullable Instant expiresAt, KeyScope scope) {
    Map<String, Object> limits = new LinkedHashMap<>(scope.fields());
    limits.put("hide_data", true);
    return create(client, roles, expiresAt, limits);
  }

  private AccessKey create(
      String client, List<String> roles, @Nullable Instant expiresAt, Map<String, Object> scope) {
    Map<String, Object> body = new LinkedHashMap<>(Map.of("client", client, "roles", roles));
    if (expiresAt != null) {
      body.put("expires_at", expiresAt);
    }
    if (!scope.isEmpty()) {
      body.put("scope", scope);
    }
    return transport.call(Request.post("/tokens").json(body), AccessKey::new);
  }

  /** Makes an access key invalid. */
  public AccessKey revokeKey(String id) {
    return transport.call(Request.delete("/tokens/{}", id), AccessKey::new);
  }

  /**
   * Creates a ticket with which a browser gets the events that pass the filter of a subscription.
   */
  public Ticket ticketForEvents(Subscription events) {
    return ticket(Map.of("path", StreamConnection.PATH, "filter", events.filter()));
  }

  /** Creates a ticket with which a browser sends messages over a WebSocket. */
  public Ticket ticketForMessages() {
    return ticket(Map.of("path", Messages.PATH));
  }

  private Ticket ticket(Map<String, ?> body) {
    return transport.call(Request.post("/tickets").json(body), Ticket::new);
  }

  /** Lists the newest 20 000 changes by authors, operators and administrators, oldest first. */
  public Listing<AuditEntry> audit() {
    return Listing.of(transport, "/audit", "records", AuditEntry::new);
  }

  /**
   * Lists a part of the audit log, oldest first. Older changes of the catalog and of keys are
   * included.
   *
   * @param after only records with a higher number; 0: all
   * @param kind {@code catalog}, {@code keys} or {@code action}; null: all
   */
  public Listing<AuditEntry> audit(long after, @Nullable String kind) {
    return audit().where(Parameters.NONE.with("after", after).with("kind", kind));
  }
}
