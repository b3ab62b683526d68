package io.distric.verticle.cli.data;

import io.distric.access.Token;
import io.distric.client.Client;
import io.distric.client.model.AccessKey;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.Table;
import io.distric.verticle.cli.session.Terminal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The operator's consent to a loss of data. A loss in the catalog, or a restore, can undo the
 * revocation of an access key, so only confirmed keys stay valid.
 *
 * @param kept ids of keys, {@code all} or {@code none}; empty if the operator has not chosen
 */
record Confirmation(Terminal terminal, boolean given, List<String> kept) {

  private static final List<String> ALL = List.of("all");
  private static final List<String> NONE = List.of("none");

  /** An access key without its secret. */
  record Key(String id, String client, List<String> roles, Instant createdAt) {

    static Key of(Token token) {
      return new Key(
          token.id(), token.client(), token.roleWords(), Instant.ofEpochMilli(token.createdAt()));
    }

    static Key of(AccessKey key) {
      return new Key(key.id(), key.client(), key.roles(), key.createdAt());
    }
  }

  /**
   * Lists the keys, and throws unless everything is confirmed.
   *
   * @param keys no value if the catalog has lost nothing
   */
  void require(Optional<List<Key>> keys) throws CliException {
    if (keys.isPresent()) {
      requireChoice(keys.get(), "nothing was changed");
    } else if (!kept.isEmpty()) {
      throw refusal("The catalog has lost nothing, so remove --keep-keys");
    }
    requireGiven();
  }

  /**
   * Lists the keys, and throws unless the operator has chosen among them.
   *
   * @param state begins the message of the error
   */
  void requireChoice(List<Key> keys, String state) throws CliException {
    list(keys);
    if (kept.isEmpty()) {
      throw CliException.usage(
          state
              + ". Repeat the command with "
              + (given ? "" : "--confirm, and ")
              + "--keep-keys with the ids of the keys"
              + " that stay valid, or with all or none");
    }
    List<String> unknown = new ArrayList<>(kept);
    keys.forEach(key -> unknown.removeIf(key.id()::equals));
    if (!unknown.isEmpty() && !kept.equals(ALL) && !kept.equals(NONE)) {
      throw CliException.usage(
          state + ". The list has no keys with the ids " + unknown + "; correct --keep-keys");
    }
  }

  void requireGiven() throws CliException {
    if (!given) {
      throw refusal("To give up this data for good, add --confirm");
    }
  }

  private void list(List<Key> keys) {
    terminal.print(
        "The catalog may have lost revocations of keys and certificates. These access keys would be"
            + " valid:");
    Table table = new Table("TOKEN_ID", "CLIENT", "ROLES", "CREATED_AT");
    keys.forEach(
        it -> table.row(it.id, it.client, String.join(",", it.roles), it.createdAt.toString()));
    table.print(terminal);
  }

  private static CliException refusal(String advice) {
    return CliException.usage("nothing was changed. " + advice);
  }

  boolean keeps(String id) {
    return kept.equals(ALL) || kept.contains(id);
  }

  void revokeOthers(Client client, List<Key> keys) {
    for (Key key : keys) {
      if (!keeps(key.id)) {
        client.access().revokeKey(key.id);
      }
    }
    printResult(keys);
  }

  void printResult(List<Key> keys) {
    for (Key key : keys) {
      terminal.print(
          "key %s of client '%s' %s"
              .formatted(key.id, key.client, keeps(key.id) ? "stays valid" : "is revoked"));
    }
  }
}
