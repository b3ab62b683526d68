package io.distric.access;

import io.distric.dsl.source.Suggestion;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Permission of a client. The description of the HTTP API lists the roles for each route. */
public enum Role {
  /** Sends messages and signals, and starts workflows. */
  CLIENT,
  /** Reads everything except access keys and backups. */
  VIEWER,
  /** Cancels, retries and moves workflow instances, and scales workers. Reads like a viewer. */
  OPERATOR,
  /** Changes rules, workflows and schedules. Reads like a viewer. */
  AUTHOR,
  /** Approves changes of other authors. Reads like a viewer. */
  APPROVER,
  /** Reads and changes the rows of live tables. */
  DATA,
  /** Runs tasks. May only connect to the service for workers. */
  WORKER,
  /** May do everything. */
  ADMIN,
  /**
   * Erases personal data. Only access keys can have it. Its word has a colon, which the name of a
   * role cannot have, so no named role gives this right.
   */
  ERASER,
  /** Reads the metrics, and nothing else. Only access keys can have it, as {@link #ERASER}. */
  METRICS;

  /** Roles that may erase. */
  public static final Set<Role> ERASERS = Set.of(ERASER, ADMIN);

  /** Roles that may send messages. */
  public static final Set<Role> SENDERS = Set.of(CLIENT, ADMIN);

  /** Roles that may read events and instances. */
  public static final Set<Role> READERS = Set.of(VIEWER, OPERATOR, AUTHOR, APPROVER, ADMIN);

  /** Roles that a client can have without the right to read data. */
  public static final Set<Role> WITHOUT_DATA = Set.of(VIEWER, OPERATOR);

  /** Roles that may run tasks. */
  public static final Set<Role> WORKERS = Set.of(WORKER, ADMIN);

  /** Roles that may use at least a part of the API for clients. */
  public static final Set<Role> CLIENTS =
      Set.of(CLIENT, VIEWER, OPERATOR, AUTHOR, APPROVER, DATA, ADMIN);

  /** Roles that may read the metrics. */
  public static final Set<Role> MONITORS =
      Set.of(METRICS, CLIENT, VIEWER, OPERATOR, AUTHOR, APPROVER, DATA, ADMIN);

  /** Returns the role as users write it. */
  public String word() {
    return switch (this) {
      case ERASER -> "data:erase";
      case METRICS -> "metrics:read";
      default -> name().toLowerCase(Locale.ROOT);
    };
  }

  public static Optional<Role> find(String word) {
    return Arrays.stream(values()).filter(role -> role.word().equals(word)).findFirst();
  }

  /** Returns a warning if a named role looks like a misspelt built-in one. */
  public static Optional<String> confusion(String word) {
    List<String> builtIn = words(all(), Set.of());
    return builtIn.contains(word)
        ? Optional.empty()
        : Suggestion.nearest(word, builtIn)
            .map(
                near ->
                    "the role '%s' only allows to answer waits with this role; did you mean %s?"
                        .formatted(word, near));
  }

  /** Returns the roles that settings and rules can name. {@code admin} includes the others. */
  public static Set<Role> all() {
    return EnumSet.complementOf(EnumSet.of(ERASER, METRICS));
  }

  /** Returns built-in roles in their order, and then named ones alphabetically. */
  static List<String> words(Set<Role> roles, Set<String> named) {
    return Stream.concat(roles.stream().sorted().map(Role::word), named.stream().sorted()).toList();
  }

  /** Lists roles for a message, such as {@code client, viewer}. */
  public static String words(Set<Role> roles) {
    return roles.stream().sorted().map(Role::word).collect(Collectors.joining(", "));
  }
}
