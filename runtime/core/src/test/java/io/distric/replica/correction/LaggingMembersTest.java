package io.distric.replica.correction;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.replica.Member;
import io.distric.replica.Waiting;
import io.distric.replica.supervision.Replicas;
import io.distric.replica.supervision.SupervisedGroup;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("all")
@Tag("slow")
final class LaggingMembersTest {

  private static final String ON_SNAPSHOT = "RaftServerImpl.installSnapshot";

  private final Set<Long> transferred = ConcurrentHashMap.newKeySet();
  private final CompletableFuture<Boolean> arrival = new CompletableFuture<>();

  @TempDir private Path dir;

  @Test
  void shouldKeepTheEntriesThatFollowASnapshotInTransit() throws Exception {
    // given
    try (TwoMembers members = new TwoMembers(dir);
        Replicas third =
            TwoMembers.open(TwoMembers.joiner(dir.resolve("n2"), "test", "n2"), members.ports[2])) {
      SupervisedGroup log = members.first.group("ledger");
      advance(log);
      holdSnapshots();
      List<Member> all = new ArrayList<>(log.members());
      all.add(new Member("n2", third.address()));
      CompletableFuture<?> added = log.setMembers(all);
      Waiting.until("a snapshot is in transit", () -> !transferred.isEmpty());

      // when
      for (int i = 0; i < 8; i++) {
        advance(log);
      }
      // Each regular check adds an empty entry during the change, and purges unneeded entries.
      long checked = log.lastEntry() + 4;
      Waiting.until("further checks", () -> log.lastEntry() >= checked);
      arrival.complete(true);

      // then
      added.get(30, TimeUnit.SECONDS);
      Waiting.until(
          "n2 has all entries", () -> third.group("ledger").lastEntry() >= log.lastEntry());
      assertEquals(1, transferred.size(), transferred::toString);
    } finally {
      arrival.complete(true);
      CodeInjectionForTesting.remove(ON_SNAPSHOT);
    }
  }

  private void holdSnapshots() {
    CodeInjectionForTesting.put(
        ON_SNAPSHOT,
        (_, _, arguments) -> {
          transferred.add(
              ((InstallSnapshotRequestProto) arguments[0])
                  .getSnapshotChunk()
                  .getTermIndex()
                  .getIndex());
          return arrival.join();
        });
  }

  /** Fills a segment, and writes a snapshot. */
  private static void advance(SupervisedGroup log) {
    log.submit(new byte[100_000]).join();
    log.takeSnapshot().join();
  }
}
