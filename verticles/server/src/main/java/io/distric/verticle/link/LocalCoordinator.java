package io.distric.verticle.link;

import io.distric.protocol.JournalPart;
import io.distric.protocol.MemberChange;
import io.distric.replica.RelayedEntry;
import io.distric.verticle.lineage.Lineage;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The coordinator in this process. Other nodes use it over gRPC. Thread-safe; never blocks. */
public interface LocalCoordinator {

  /** The status that this coordinator sends to the others. */
  PeerStatus status();

  /** Tells the cluster of this coordinator from others. */
  Lineage lineage();

  /**
   * Whether other members should lead, because this node drains or stops, its disk is full or
   * hangs, or its clock is wrong. Only frequent calls notice a disk that hangs.
   */
  boolean avoidsLeading();

  int partitions();

  /** The maximum size of the result of a task, in bytes. */
  int resultBytesMax();

  /** After this time without a message, a worker gets no new tasks. */
  Duration silentAfter();

  /** The node that leads a partition; empty if none is known. */
  String leader(int partition);

  /** The partitions that this node leads. */
  List<Integer> leads();

  /** Tells the address by which other coordinators reach this one. */
  void useAddress(String address);

  /**
   * Carries out a change. Fails with {@code NotLeadingException} if nothing was changed and another
   * attempt can succeed.
   */
  CompletableFuture<Void> change(MemberChange change);

  /** Submits an entry for another coordinator, see {@code SupervisedGroup#submitFor}. */
  CompletableFuture<RelayedEntry.Answer> submitFor(RelayedEntry entry);

  /**
   * Reads events and finished instances for another coordinator.
   *
   * @param from first log entry
   * @param to last log entry
   */
  CompletableFuture<JournalPart> journal(int partition, long from, long to);
}
