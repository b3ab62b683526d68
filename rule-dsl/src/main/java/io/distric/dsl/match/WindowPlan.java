package io.distric.dsl.match;

import io.distric.dsl.window.WindowHasher;
import io.distric.dsl.window.WindowShape;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The step before the rules: computes, from a message as it was received, which windows count it
 * and which keys the rules read. Immutable.
 */
public interface WindowPlan {

  /** Returns a plan without windows and live tables. */
  static WindowPlan none() {
    return new NoWindows();
  }

  /** Whether the catalog has no windows. */
  default boolean isEmpty() {
    return shapes().isEmpty();
  }

  /** Returns all windows of the catalog. */
  List<WindowShape> shapes();

  /** Returns a plan for the same views that may leave out all windows except the named ones. */
  default WindowPlan only(Set<String> windows) {
    return this;
  }

  /** Returns the names of the live tables of the catalog. */
  Set<String> liveTables();

  /**
   * Computes the accesses of a message. Afterwards {@link MessageView#violations} has the result of
   * the validation.
   *
   * @param message a view of the plan's matcher that has read a message, which was not matched yet
   */
  WindowRequest request(MessageView message, WindowHasher hasher);

  /**
   * Computes the accesses of a message for which windows have another time than the rules, such as
   * a record of Kafka.
   */
  default WindowRequest request(MessageView message, WindowHasher hasher, long timeMillis) {
    return request(message, hasher);
  }

  /**
   * Returns the windows that would have counted a message if it had their key.
   *
   * @param request the result of {@link #request} for this message
   */
  default List<String> withoutKey(MessageView message, WindowRequest request) {
    return List.of();
  }

  /**
   * Whether a message has a wrong or missing value, for which a rule can refuse it. The rules
   * should then be tried before windows count it. Call this method after {@link #request}.
   */
  default boolean isSuspect(MessageView message) {
    return false;
  }

  /** Returns the number of fields in the key of a window, or -1 if there is no such window. */
  int keySize(String window);

  /**
   * Returns a request that reads one key and counts nothing. Empty if there is no such window, or
   * if its key has another number of fields.
   */
  Optional<WindowRequest> lookup(
      String window, List<String> key, long timeMillis, WindowHasher hasher);
}
