package io.distric.verticle.bulk;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The instances that a bulk action has cancelled, and whose end it has not seen. Not thread-safe:
 * each reader decodes its own copy.
 */
final class PendingUndos {
  /** Keeps the ids within the 64 KiB of a value of the cluster. */
  static final int FOLLOWED_MAX = 4000;

  private final List<UUID> followed = new ArrayList<>();
  private long unfollowed;
  private boolean allCancelled;

  /** Returns the number of instances, with those that the action does not follow. */
  long count() {
    return followed.size() + unfollowed;
  }

  List<UUID> followed() {
    return List.copyOf(followed);
  }

  /** Returns whether the action has no instance left to cancel, so that it only waits. */
  boolean isAllCancelled() {
    return allCancelled;
  }

  void setAllCancelled() {
    allCancelled = true;
  }

  void add(UUID instance) {
    followed.add(instance);
  }

  /** Removes the ended instances. Those beyond the limit are only counted from then on. */
  void remove(Set<UUID> ended) {
    followed.removeAll(ended);
    followOnly(FOLLOWED_MAX);
  }

  /** Keeps only the count, for an action that has ended. */
  void stopFollowing() {
    followOnly(0);
  }

  private void followOnly(int limit) {
    List<UUID> others = followed.subList(Math.min(limit, followed.size()), followed.size());
    unfollowed += others.size();
    others.clear();
  }

  /** Returns null if there is nothing to store. */
  byte @Nullable [] toBytes() {
    if (count() == 0) {
      return null;
    }
    WireWriter out = new WireWriter(512);
    out.flag(allCancelled);
    out.varint(unfollowed);
    out.varint(followed.size());
    followed.forEach(out::uuid);
    return out.toByteArray();
  }

  static PendingUndos read(byte @Nullable [] bytes) {
    PendingUndos undos = new PendingUndos();
    if (bytes != null) {
      WireReader in = new WireReader(bytes);
      undos.allCancelled = in.flag();
      undos.unfollowed = in.varint();
      undos.followed.addAll(in.list(1, in::uuid));
    }
    return undos;
  }
}
