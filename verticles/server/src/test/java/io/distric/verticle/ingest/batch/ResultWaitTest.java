package io.distric.verticle.ingest.batch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.access.Client;
import io.distric.access.Role;
import io.distric.api.InstanceRecord;
import io.distric.api.Receipt;
import io.distric.api.Status;
import io.distric.codec.JsonText;
import io.distric.command.Starter;
import io.distric.command.TaggedFields;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests who sees the result of a batch. */
final class ResultWaitTest {

  private static final UUID INSTANCE = new UUID(1, 1);

  @Test
  void shouldShowTheOutputOfASharedBatchOnlyToReaders() {
    // given
    TaggedFields own = Starter.joined(sentBy("ann"), sentBy("ann"));

    // when
    TaggedFields shared = Starter.joined(own, sentBy("bob"));

    // then
    assertTrue(seesOutput(new Client("ann", Set.of(Role.CLIENT)), own));
    assertFalse(seesOutput(new Client("ann", Set.of(Role.CLIENT)), shared));
    assertFalse(seesOutput(new Client("bob", Set.of(Role.CLIENT)), shared));
    assertTrue(seesOutput(new Client("bob", Set.of(Role.VIEWER)), shared));
  }

  private static TaggedFields sentBy(String client) {
    return TaggedFields.NONE.with(TaggedFields.Field.CLIENT, client);
  }

  private static boolean seesOutput(Client client, TaggedFields fields) {
    Receipt receipt =
        new Receipt(
            "m",
            true,
            false,
            1,
            List.of("r"),
            List.of(INSTANCE),
            0,
            "",
            List.of(),
            List.of(),
            null,
            List.of(),
            List.of());
    ResultWait wait = new ResultWait(receipt, client, bytes -> true, () -> {});
    byte[] output = "{\"total\":17}".getBytes(UTF_8);
    wait.add(
        new InstanceRecord(
            INSTANCE,
            "digest",
            1,
            Status.COMPLETED,
            "m",
            "r",
            new byte[0],
            output,
            null,
            1,
            2,
            List.of(),
            fields));
    JsonText text = new JsonText(256);
    wait.writeTo(text);
    assertTrue(wait.isComplete());
    return text.toString().contains("total");
  }
}
