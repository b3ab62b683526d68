package io.distric.verticle.link;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.command.Command;
import io.distric.command.EntryCodec;
import io.distric.protocol.OperatorCommands;
import java.util.List;
import org.junit.jupiter.api.Test;

final class PeerMessagesTest {

  @Test
  void shouldSendCommandsInAFormatThatTheReceiverCanRead() {
    // given
    OperatorCommands commands = new OperatorCommands(0, List.of(new Command.RaiseLevel(4)));

    // when
    int format = PeerMessages.encode(commands, EntryCodec.FORMAT_1).getEntry().byteAt(0);

    // then
    assertEquals(EntryCodec.FORMAT_1, format);
  }
}
