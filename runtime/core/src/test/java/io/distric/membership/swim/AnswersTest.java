package io.distric.membership.swim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.config.NodeConfig;
import io.distric.membership.Address;
import io.distric.membership.GossipMessage;
import io.distric.membership.Profiles;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Tests how many packets one datagram can cause. */
final class AnswersTest {

  private static final Address FROM = new Address("h", 2);

  private final Membership machine =
      new Membership(
          NodeConfig.defaults().gossip(),
          Variant.LIFEGUARD,
          Profiles.of("a", 1),
          1,
          new SplittableRandom(3),
          new MemberIndex(false));

  @Test
  void shouldAnswerOnlyOneRequestOfADatagram() {
    // given
    machine.step(1_000, new Input.Started(List.of()), new ArrayList<>());

    // then
    assertEquals(1, answersTo(new GossipMessage.Ping(1, "a", 0)));
    assertEquals(1, answersTo(new GossipMessage.PingRequest(1, "b", new Address("h", 3))));
  }

  private long answersTo(GossipMessage question) {
    List<Effect> effects = new ArrayList<>();
    List<GossipMessage> many = Collections.nCopies(50, question);
    machine.step(1_001, new Input.PacketArrived("b", FROM, many), effects);
    return effects.stream().filter(Effect.SendPacket.class::isInstance).count();
  }
}
