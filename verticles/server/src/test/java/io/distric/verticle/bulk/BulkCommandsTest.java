package io.distric.verticle.bulk;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.api.Event;
import io.distric.api.InstanceRecord;
import io.distric.api.Status;
import io.distric.command.TaggedFields;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class BulkCommandsTest {

  @ParameterizedTest
  @CsvSource({"declined, true", "cancelled, false"})
  void shouldNotTakeTheErrorCodeOfAPartnerForACancellation(String codeOfTask, boolean expected) {
    // given
    UUID id = new UUID(0, 1);
    Event.Failure ofTask = new Event.Failure(codeOfTask, "the trip is off");
    var task =
        new InstanceRecord.TaskRecord(
            id, "book", "trip.book", Status.FAILED, "w", 1, 2, 1, null, ofTask, null, null);
    var undoing =
        new InstanceRecord(
            id,
            "trip",
            1,
            Status.COMPENSATING,
            "m",
            "",
            new byte[0],
            null,
            new Event.Failure("cancelled", "the trip is off"),
            1,
            0,
            List.of(task),
            TaggedFields.NONE);

    // when, then
    assertEquals(
        expected, BulkCommands.isCancelled(undoing, new BulkOperation.Cancel("clean-up", false)));
  }
}
