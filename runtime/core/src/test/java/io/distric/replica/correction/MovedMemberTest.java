package io.distric.replica.correction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.replica.Member;
import io.distric.replica.Waiting;
import io.distric.replica.supervision.Replicas;
import io.distric.replica.supervision.SupervisedGroup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class MovedMemberTest {

  @TempDir private Path dir;

  @Test
  void shouldGiveNoVoteToAMemberAtAnotherAddressUntilItIsAdopted() throws IOException {
    // given
    int[] ports;
    try (TwoMembers members = new TwoMembers(dir)) {
      members.awaitNextEntry();
      ports = members.ports;
    }
    try (Replicas first = open("n0", ports[0]);
        Replicas moved = open("n1", ports[2])) {
      SupervisedGroup log = moved.group("ledger");
      long term = log.status().term();

      // when: several election time-outs pass, in which only n1 reaches the other one
      Waiting.until(
          "the old address is abandoned",
          () -> {
            first.checkConnections(Set.of());
            return first.calledAddresses().get("n1").abandoned();
          });

      // then
      assertEquals(term, log.status().term());
      first.adopt(new Member("n1", moved.address()));
      Waiting.until("a leader", () -> !log.status().leader().isEmpty());
    }
  }

  @Test
  void shouldNotFollowALeaderWhoseCopyItHasAdopted() throws IOException {
    try (TwoMembers members = new TwoMembers(dir)) {
      // given
      members.awaitNextEntry();

      // when
      members.second.adopt(new Member("n0", "127.0.0.1:" + members.ports[2]));

      // then
      Waiting.until("n0 steps down", () -> !members.first.group("ledger").status().leads());
      members.second.adopt(new Member("n0", members.first.address()));
      members.awaitNextEntry();
    }
  }

  @Test
  void shouldReportCommittedEntriesAfterARestartWithoutALeader() throws IOException {
    // given: a leader closes without a snapshot
    long committed;
    int port;
    try (TwoMembers members = new TwoMembers(dir)) {
      members.awaitNextEntry();
      committed = members.first.group("ledger").status().applied();
      port = members.ports[0];
      members.first.close();
    }

    // when
    try (Replicas first = open("n0", port)) {
      // then
      long reported = first.group("ledger").progress().orElseThrow().index();
      assertTrue(reported >= committed, reported + " < " + committed);
    }
  }

  private Replicas open(String node, int port) throws IOException {
    return TwoMembers.open(TwoMembers.joiner(dir.resolve(node), "test", node), port);
  }
}
