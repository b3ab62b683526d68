package io.distric.replica.correction;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.replica.GroupSpec;
import io.distric.replica.LedgerMachine;
import io.distric.replica.LocalMember;
import io.distric.replica.Member;
import io.distric.replica.ScriptedLeader;
import io.distric.replica.TestReplicas;
import io.distric.replica.Waiting;
import io.distric.replica.supervision.Replicas;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A follower gets an old request after the entry that makes it a member. */
@Tag("slow")
class ForgottenMembersTest {

  @TempDir private Path dir;

  @Test
  void shouldVoteAlthoughAnEarlierEntryArrivesAgain() throws Exception {
    // given
    int[] ports = TestReplicas.freePorts(2);
    LocalMember local = new LocalMember(dir, "test", "forgetful", LocalMember.Start.JOIN, null);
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
      Member added = new Member(local.nodeId(), follower.address());
      leader.sendMembers(0, first);
      leader.sendMembers(1, first, added);

      // when
      leader.sendMembers(0, first);
      leader.commit(1);

      // then
      Waiting.until("the new member votes", follower.group("ledger")::votes);
      assertEquals(Set.of(first, added), Set.copyOf(follower.group("ledger").members()));

      // when
      leader.beginSnapshot(0, first);

      // then
      Waiting.until("it votes after an old snapshot", follower.group("ledger")::votes);
    }
  }
}
