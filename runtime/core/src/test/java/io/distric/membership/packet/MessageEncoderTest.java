package io.distric.membership.packet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.membership.Address;
import io.distric.membership.GossipMessage;
import io.distric.membership.MemberProfile;
import io.distric.membership.MemberProfile.ProtocolRange;
import io.distric.qa.random.Cases;
import io.distric.qa.random.Seed;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class MessageEncoderTest {

  @Test
  void shouldDecodeWhatItEncodes() throws MalformedMessageException {
    // given
    RandomMessages messages = new RandomMessages(Seed.random());
    for (int i = 0; i < 5000; i++) {
      GossipMessage message = messages.of(i % RandomMessages.KINDS);

      // when
      byte[] bytes = write(List.of(message));

      // then
      assertEquals(List.of(message), read(bytes));
      assertEquals(MessageSize.of(message), bytes.length, message::toString);
    }
  }

  @Test
  void shouldReadSeveralMessagesOfOnePacket() throws MalformedMessageException {
    // given
    RandomMessages messages = new RandomMessages(Seed.random());

    // then
    for (int i = 0; i < 1000; i++) {
      List<GossipMessage> packet = messages.packet();
      assertEquals(packet, read(write(packet)));
    }
  }

  @Test
  void shouldRefuseIncompleteMessages() {
    // given
    RandomMessages messages = new RandomMessages(Seed.random());

    // then
    for (int kind = 0; kind < RandomMessages.KINDS; kind++) {
      byte[] bytes = write(List.of(messages.of(kind)));
      for (int length = 1; length < bytes.length; length++) {
        byte[] cut = Arrays.copyOf(bytes, length);
        assertThrows(MalformedMessageException.class, () -> read(cut), "kind " + kind);
      }
    }
  }

  /** Use {@code -Ddistric.fuzz=100000000} for the long form. */
  @Test
  void shouldSurviveMutatedBytes() {
    // given
    SplittableRandom random = Seed.random();
    RandomMessages messages = new RandomMessages(random);
    long rounds = Long.getLong("distric.fuzz", Cases.of(20_000, 200_000));
    long understood = 0;
    long refused = 0;

    // when
    for (long i = 0; i < rounds; i++) {
      byte[] bytes = write(messages.packet());
      for (int flips = random.nextInt(1, 8); flips > 0; flips--) {
        bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
      }
      try {
        understood += read(bytes).isEmpty() ? 0 : 1;
      } catch (MalformedMessageException e) {
        refused++;
      }
    }

    // then
    String counts = understood + " understood and " + refused + " refused of " + rounds;
    System.out.println(counts);
    assertTrue(understood > rounds / 20, counts);
    assertTrue(refused > rounds / 20, counts);
  }

  @ParameterizedTest
  @ValueSource(ints = {Integer.MIN_VALUE, -1, Integer.MAX_VALUE})
  void shouldRefuseAnIncarnationThatCouldNotBeRefuted(int incarnation) {
    // given
    byte[] bytes = write(List.of(new GossipMessage.Refuted("a", incarnation, 0)));

    // then
    assertThrows(MalformedMessageException.class, () -> read(bytes));
  }

  @Test
  void shouldRefuseAStateWithFewerMembersThanItSays() {
    // given
    WireWriter out = new WireWriter(16).u8(MessageEncoder.SYNC_STATE).u8(0).i32(Integer.MAX_VALUE);

    // then
    assertThrows(MalformedMessageException.class, () -> read(out.copy()));
  }

  @Test
  void shouldRejectEndpointTextThatIsNotUtf8() {
    // given: invalid bytes, which would become three times as long when forwarded
    MemberProfile profile =
        new MemberProfile(
            "n",
            1,
            Set.of(),
            new Address("h", 1),
            Map.of("k", "x".repeat(200)),
            "",
            1,
            "v",
            ProtocolRange.OURS);
    byte[] bytes = write(List.of(new GossipMessage.Alive(profile, 1, 0)));
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = bytes[i] == 'x' ? (byte) 0xff : bytes[i];
    }

    // then
    assertThrows(MalformedMessageException.class, () -> read(bytes));
  }

  private static byte[] write(List<GossipMessage> messages) {
    WireWriter out = new WireWriter(64);
    MessageEncoder.write(out, messages);
    return out.copy();
  }

  private static List<GossipMessage> read(byte[] bytes) throws MalformedMessageException {
    return MessageDecoder.read(new WireReader(bytes, 0, bytes.length));
  }
}
