package io.distric.verticle.reach;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.ClusterStatus.Link;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class LeaderChoiceTest {
  private static final List<String> MEMBERS = List.of("n1", "n2", "n3");

  @Test
  void shouldFindALeaderForEveryoneIfAnyLinksOfOnePairAreBroken() {
    List<Link> pair =
        List.of(grpc("n1", "n2"), grpc("n2", "n1"), raft("n1", "n2"), raft("n2", "n1"));
    for (int chosen = 1; chosen < 1 << pair.size(); chosen++) {
      int bits = chosen;
      Links links =
          new Links(
              IntStream.range(0, pair.size())
                  .filter(i -> (bits >> i & 1) == 1)
                  .mapToObj(pair::get)
                  .toList());
      for (String leader : MEMBERS) {
        LeaderChoice choice = new LeaderChoice(leader, links, links);
        String next =
            MEMBERS.stream().filter(choice::isBetter).min(choice.bestFirst()).orElse(leader);

        assertEquals(List.of(), links.cutOffFrom(next), links::toString);
      }
    }
  }

  @Test
  void shouldStayIfOnlyLinksAreBrokenThatALeaderDoesNotNeed() {
    Links links = new Links(List.of(raft("n2", "n1"), raft("n3", "n1"), grpc("n1", "n2")));

    LeaderChoice choice = new LeaderChoice("n1", links, links);

    assertEquals(List.of(), choice.cutOff());
    assertFalse(choice.isAsGood("n2"));
    assertFalse(choice.isAsGood("n3"));
  }

  @Test
  void shouldHandOverIfBothPortsOfTheLeaderAreBlocked() {
    Links links =
        new Links(List.of(grpc("n2", "n1"), grpc("n3", "n1"), raft("n2", "n1"), raft("n3", "n1")));

    assertTrue(new LeaderChoice("n1", links, links).isBetter("n2"));
    assertFalse(new LeaderChoice("n2", links, links).isAsGood("n1"));
  }

  @Test
  void shouldNotChooseAMemberWhoseLinkIsAboutToBreak() {
    Links broken = new Links(List.of(grpc("n2", "n1")));
    Links silent = new Links(List.of(grpc("n2", "n1"), grpc("n1", "n2")));

    LeaderChoice choice = new LeaderChoice("n1", broken, silent);

    assertFalse(choice.isBetter("n2"));
    assertTrue(choice.isBetter("n3"));
  }

  @Test
  void shouldOfferADrainingLeaderNoMemberThatIsCutOff() {
    for (List<Link> broken :
        List.of(List.of(raft("n1", "n2")), List.of(grpc("n1", "n2"), grpc("n2", "n1")))) {
      LeaderChoice choice = new LeaderChoice("n1", new Links(broken), new Links(broken));

      assertEquals(List.of("n3"), choice.successors(List.of("n2", "n3")));
      assertEquals(List.of(), choice.successors(List.of("n2")));
    }
  }

  @Test
  void shouldLetALeaderDrainIfItsOwnPortIsBlockedOrAllOthersAreEquallyBad() {
    for (List<Link> broken :
        List.of(
            List.of(grpc("n2", "n1"), grpc("n3", "n1")),
            List.of(raft("n2", "n3"), raft("n3", "n2")))) {
      LeaderChoice choice = new LeaderChoice("n1", new Links(broken), new Links(broken));

      assertEquals(List.of("n3", "n2"), choice.successors(List.of("n3", "n2")));
    }
  }

  private static Link grpc(String from, String to) {
    return new Link(from, to, Link.Protocol.GRPC, to + ":9090");
  }

  private static Link raft(String from, String to) {
    return new Link(from, to, Link.Protocol.RAFT, to + ":7600");
  }
}
