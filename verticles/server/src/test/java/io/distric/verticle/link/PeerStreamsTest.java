package io.distric.verticle.link;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.api.ClusterStatus.Link;
import io.distric.grpc.v1.Status;
import io.distric.verticle.link.PeerStreams.Heard;
import io.distric.verticle.link.names.Claim;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The member n3 and a copy of its data folder run at the same time. */
final class PeerStreamsTest {

  private static final String CLUSTER = "own";
  private static final PeerStatus MEMBER = PeerStatus.decode(status("n3", "old:7600").build());
  private static final PeerStatus COPY = PeerStatus.decode(status("n3", "copy:7600").build());

  @Test
  void shouldTellACoordinatorThatHearsOnlyTheCopyWhereTheMemberRuns() {
    // given: n1 is cut off from the member, and n2 hears both
    Status.Builder first = status("n1", "n1:7600").addHeard("n2").addHeard("n3");
    Contacts.of(List.of(new Link("n1", "n3", Link.Protocol.RAFT, "old:7600")), List.of())
        .encode(first);
    var atSecond = new Heard(List.of(PeerStatus.decode(first.build()), MEMBER, COPY), List.of());

    // when
    Status.Builder second = status("n2", "");
    atSecond.toRelay().forEach(it -> second.addRelayed(it.encode()));
    var atFirst = new Heard(List.of(PeerStatus.decode(second.build()), COPY), List.of(COPY));

    // then
    assertEquals(
        Set.of(
            new Claim("n3", "copy:7600", true),
            new Claim("n3", "copy:7600", false),
            new Claim("n3", "old:7600", false)),
        Set.copyOf(atFirst.claims(CLUSTER)));
  }

  @Test
  void shouldRelayOnlyWhatAnotherCoordinatorMisses() {
    Status.Builder first = status("n1", "n1:7600").addHeard("n2");
    PeerStatus missing = PeerStatus.decode(first.build());
    PeerStatus hearing = PeerStatus.decode(first.addHeard("n3").build());

    assertEquals(List.of(MEMBER), new Heard(List.of(missing, MEMBER, MEMBER), List.of()).toRelay());
    assertEquals(List.of(), new Heard(List.of(hearing, MEMBER), List.of()).toRelay());
  }

  @Test
  void shouldIgnoreTheAddressOfANewcomerOfAnotherCluster() {
    List<PeerStatus> stranger =
        List.of(
            PeerStatus.decode(
                status("n3", "drill:7600").setCluster("").setProposedCluster("drill").build()));

    assertEquals(List.of(), new Heard(stranger, stranger).claims(CLUSTER));
  }

  @Test
  void shouldNotTakeAnOldCopyThatHasGivenUpItsDataForTheRunningMember() {
    PeerStatus emptied =
        PeerStatus.decode(status("n3", "").setCluster("").addJoining("catalog").build());

    assertEquals(List.of(MEMBER), new Heard(List.of(MEMBER, emptied), List.of()).peers());
    assertEquals(List.of(MEMBER), new Heard(List.of(emptied, MEMBER), List.of()).peers());
    assertEquals(List.of(emptied), new Heard(List.of(emptied), List.of()).peers());
  }

  private static Status.Builder status(String node, String raftAddress) {
    return Status.newBuilder()
        .setNode(node)
        .setCluster(CLUSTER)
        .setProposedCluster(CLUSTER)
        .setRaftAddress(raftAddress);
  }
}
