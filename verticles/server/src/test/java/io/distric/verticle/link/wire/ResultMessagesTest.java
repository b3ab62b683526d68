package io.distric.verticle.link.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.api.Event;
import io.distric.api.Status;
import io.distric.command.TaggedFields;
import io.distric.protocol.EndedInstances;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class ResultMessagesTest {

  @Test
  void shouldLeaveOutOnlyTheResultsThatAreTooLarge() {
    // given
    Event.InstanceChanged small = failed(null);
    List<Event.InstanceChanged> all = List.of(failed(new byte[ResultMessages.BYTES_MAX]), small);

    // when
    EndedInstances read =
        ResultMessages.decode(ResultMessages.encode(new EndedInstances(2, 9, all)));

    // then
    assertEquals(new EndedInstances(2, 9, List.of(small)), read);
  }

  private static Event.InstanceChanged failed(byte @Nullable [] output) {
    return new Event.InstanceChanged(
        5,
        new UUID(1, 2),
        "order",
        3,
        "m1",
        "placed",
        Status.FAILED,
        output,
        new Event.Failure("declined", "the card was declined"),
        TaggedFields.NONE.with(TaggedFields.Field.CLIENT, "shop"));
  }
}
