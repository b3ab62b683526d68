package io.distric.verticle.link;

import io.distric.protocol.JournalPart;
import io.distric.protocol.MemberChange;
import io.distric.replica.RelayedEntry;
import io.distric.replica.ReplicaGroup;
import io.distric.verticle.lineage.Lineage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** A coordinator of one partition that has not opened its replicated logs yet. */
public final class CoordinatorWithoutLogs implements LocalCoordinator {

  private final String node;
  private final String leader;
  private final Lineage lineage = new Lineage(Path.of("unused"));
  private volatile String address = "";
  private volatile byte[] answer = {};

  /**
   * Creates a coordinator.
   *
   * @param node its node id
   * @param leader id of the node that leads the partition; empty: none
   */
  public CoordinatorWithoutLogs(String node, String leader) {
    this.node = node;
    this.leader = leader;
  }

  /** Sets the result of all entries, and the content of the journal. */
  void answerWith(byte[] bytes) {
    answer = bytes;
  }

  @Override
  public Lineage lineage() {
    return lineage;
  }

  @Override
  public PeerStatus status() {
    return new PeerStatus(
        node, "", "", "", List.of(), Map.of(), false, address, 1, 0, Map.of(), Map.of());
  }

  @Override
  public boolean avoidsLeading() {
    return false;
  }

  @Override
  public Duration silentAfter() {
    return Duration.ofHours(1);
  }

  @Override
  public int partitions() {
    return 1;
  }

  @Override
  public int resultBytesMax() {
    return 1 << 20;
  }

  @Override
  public String leader(int partition) {
    return leader;
  }

  @Override
  public List<Integer> leads() {
    return List.of();
  }

  @Override
  public void useAddress(String own) {
    address = own;
  }

  @Override
  public CompletableFuture<Void> change(MemberChange change) {
    return refuse();
  }

  @Override
  public CompletableFuture<RelayedEntry.Answer> submitFor(RelayedEntry entry) {
    return answer.length == 0
        ? refuse()
        : CompletableFuture.completedFuture(new RelayedEntry.Answer(1, answer, 0));
  }

  @Override
  public CompletableFuture<JournalPart> journal(int partition, long from, long to) {
    byte[] frames = answer.length == 0 ? new byte[] {7} : answer;
    return CompletableFuture.completedFuture(new JournalPart(from, to, partition, frames));
  }

  private <T> CompletableFuture<T> refuse() {
    return CompletableFuture.failedFuture(
        new ReplicaGroup.NotLeadingException("the logs of " + node + " are not open yet"));
  }
}
