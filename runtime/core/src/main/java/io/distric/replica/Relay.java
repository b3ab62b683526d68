package io.distric.replica;

import java.util.concurrent.CompletableFuture;

/** Sends entries to the members that lead their logs. */
@FunctionalInterface
public interface Relay {

  /**
   * Passes an entry to {@code SupervisedGroup.submitFor} of the leader. Any thread.
   *
   * @return completes and fails as {@code SupervisedGroup.submitFor} does
   */
  CompletableFuture<RelayedEntry.Answer> send(String leader, RelayedEntry entry);
}
