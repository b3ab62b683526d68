package io.distric.verticle.bulk;

import io.distric.access.Client;
import io.distric.access.KeyScope;
import io.distric.access.NamePatterns;
import io.distric.access.Sha256;
import io.distric.access.Token;
import io.distric.verticle.login.NodeAccess;
import io.distric.verticle.route.Call;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;

/**
 * The client whose rights an action has.
 *
 * @param keyId id of its access key; empty for a person, a certificate or the key of the node
 */
public record BulkSender(
    String name,
    String displayName,
    List<String> roles,
    NamePatterns workflows,
    String keyId,
    String address) {

  /** Copies the rights of the client that has made a call. */
  public static BulkSender of(Call call, NodeAccess clients) {
    Client client = call.client();
    return new BulkSender(
        client.name(),
        client.displayName(),
        client.roleWords(),
        client.scope().workflows(),
        keyIdOf(call.request(), clients),
        call.author().from());
  }

  private static String keyIdOf(HttpServerRequest request, NodeAccess clients) {
    return clients
        .gate()
        .keyOf(request)
        .map(key -> clients.service().state().tokens().get(Sha256.hex(key)))
        .map(Token::id)
        .orElse("");
  }

  /** Returns the client. Of its scope, it has only the workflows. */
  public Client client() {
    Client it = Client.person(name, displayName, roles, "");
    return new Client(
        it.name(),
        it.roles(),
        it.events(),
        it.namedRoles(),
        it.displayName(),
        it.groupsNote(),
        new KeyScope(workflows, NamePatterns.ALL, NamePatterns.ALL, null, false),
        it.membership());
  }

  /** A key with a scope sees only its own actions, because others name other workflows. */
  boolean isVisibleTo(Client other) {
    NamePatterns allowed = other.scope().workflows();
    return !allowed.isLimited() || (other.name().equals(name) && allowed.equals(workflows));
  }
}
