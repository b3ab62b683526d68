package io.distric.replica.damage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.replica.GroupSpec;
import io.distric.replica.LedgerMachine;
import io.distric.replica.LocalMember;
import io.distric.replica.Member;
import io.distric.replica.ScriptedLeader;
import io.distric.replica.TestReplicas;
import io.distric.replica.supervision.Replicas;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class LogMarkTest {

  /** Otherwise, no log of a restored cluster would be complete if its newest copy had lagged. */
  @Test
  void shouldStoreOfTheOthersOnlyEntriesThatItHasItself(@TempDir Path dir) throws Exception {
    // given
    int[] ports = TestReplicas.freePorts(2);
    LocalMember local = LocalMember.in(dir, "test", "slow", LocalMember.Start.JOIN, null);
    try (Replicas follower =
            Replicas.open(
                TestReplicas.member(ports[0], TestReplicas.ELECTION_TIMEOUT_MAX),
                local,
                List.of(new GroupSpec("ledger", new LedgerMachine())),
                TestReplicas.PROPOSAL_TIMEOUT,
                () -> "",
                TestReplicas.NO_RELAY);
        ScriptedLeader leader = new ScriptedLeader(local, follower.address())) {
      Member first = new Member("leader", "127.0.0.1:" + ports[1]);
      leader.sendMembers(0, first);
      leader.sendMembers(1, first, new Member(local.nodeId(), follower.address()));

      // when
      leader.commit(1, 100);
      assertEquals(100, follower.group("ledger").progress().orElseThrow().confirmedBy("leader"));
    }

    // then
    assertEquals(Map.of("leader", 1L), new LogFiles(local).mark().confirmed());
  }
}
