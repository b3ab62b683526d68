package io.distric.workflow;

import io.distric.api.InstanceRecord;
import io.distric.command.Starter;
import io.distric.command.TaggedFields;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The restarts of the outermost instance around the receiver of a signal. Its methods block.
 *
 * @param restarts the oldest first
 */
public record RestartChain(InstanceQueries queries, InstanceRecord receiver, List<UUID> restarts) {

  /** Reads the restarts of the outermost instance that is or contains a receiver. */
  public static RestartChain of(InstanceQueries queries, InstanceRecord receiver)
      throws IOException {
    return new RestartChain(queries, receiver, restartsOf(queries, outermost(queries, receiver)));
  }

  /** Returns the restarts of an outermost instance, the oldest first. It needs no record. */
  public static List<UUID> restartsOf(InstanceQueries queries, UUID ended) {
    return Stream.iterate(
            queries.restartOf(ended), Optional::isPresent, it -> it.flatMap(queries::restartOf))
        .flatMap(Optional::stream)
        .toList();
  }

  /** Returns the instances that a restart has replaced, back to the first without a record. */
  public static List<UUID> replacedBy(InstanceQueries queries, InstanceRecord restart)
      throws IOException {
    List<UUID> replaced = new ArrayList<>();
    Optional<UUID> old = predecessor(restart);
    while (old.isPresent()) {
      replaced.add(old.get());
      old = queries.find(old.get()).flatMap(RestartChain::predecessor);
    }
    return replaced;
  }

  private static Optional<UUID> predecessor(InstanceRecord instance) {
    boolean isRestart =
        instance.parent() == null
            && Starter.RETRIES.equals(instance.fields().text(TaggedFields.Field.CLIENT));
    return isRestart ? Starter.endedIn(instance.messageId()) : Optional.empty();
  }

  /**
   * Does the same as {@link #successor} for an outermost receiver whose record was removed.
   *
   * @param businessKey the business key that the signal names, or null
   */
  public static Optional<UUID> successorOfRemoved(
      InstanceQueries queries, UUID receiver, @Nullable String businessKey) throws IOException {
    List<UUID> restarts = restartsOf(queries, receiver);
    InstanceRecord last = restarts.isEmpty() ? null : queries.find(restarts.getLast()).orElse(null);
    if (last == null || last.completedAt() != 0) {
      return Optional.empty();
    }
    return businessKey == null
        ? Optional.of(last.id())
        : queries.withKey(last.workflow(), businessKey).filter(last.id()::equals);
  }

  /** Returns the id of the outermost instance that is or contains one. */
  public static UUID outermost(InstanceQueries queries, InstanceRecord instance)
      throws IOException {
    UUID id = instance.id();
    InstanceRecord.Parent parent = instance.parent();
    while (parent != null) {
      id = parent.instance();
      parent = queries.find(id).map(InstanceRecord::parent).orElse(null);
    }
    return id;
  }

  /**
   * Returns whether a repetition can reach the last restart, at once or after a retry. The id of a
   * nested instance means nothing there, and a changed input can have changed the business key.
   *
   * @param byKey whether the signal names a business key, and not an id
   */
  public boolean canBeReached(boolean byKey) throws IOException {
    InstanceRecord last = restarts.isEmpty() ? null : queries.find(restarts.getLast()).orElse(null);
    if (last == null
        || (last.completedAt() != 0 && queries.deadLetterPartition(last.id()).isEmpty())) {
      return false;
    }
    return receiver.parent() != null ? byKey : !byKey || Objects.equals(key(receiver), key(last));
  }

  /**
   * Returns the open instance that has taken the place of the receiver.
   *
   * @param businessKey the business key that the signal names, or null
   */
  public Optional<UUID> successor(@Nullable String businessKey) throws IOException {
    if (!canBeReached(businessKey != null)) {
      return Optional.empty();
    }
    UUID last = restarts.getLast();
    if (businessKey == null || receiver.parent() == null) {
      return queries.find(last).filter(it -> it.completedAt() == 0).map(InstanceRecord::id);
    }
    Optional<UUID> child = queries.withKey(receiver.workflow(), businessKey);
    InstanceRecord found = child.isEmpty() ? null : queries.find(child.get()).orElse(null);
    return found != null && outermost(queries, found).equals(last) ? child : Optional.empty();
  }

  private static @Nullable String key(InstanceRecord instance) {
    return instance.fields().text(TaggedFields.Field.BUSINESS_KEY);
  }
}
