package io.distric.workflow.decide.guards;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Starter;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import org.junit.jupiter.api.Test;

/** Who owns an instance. */
final class StarterTest {

  private static final TaggedFields OF_ANN = TaggedFields.NONE.with(Field.CLIENT, "ann");

  @Test
  void shouldKeepTheOwnerThroughRestarts() {
    // when
    TaggedFields twice = restarted(restarted(OF_ANN));

    // then
    assertTrue(Starter.isOwner("ann", twice));
    assertFalse(Starter.isOwner("retry", twice));
    assertFalse(Starter.isOwner("otto", twice));
    assertFalse(Starter.isOwner("retry", TaggedFields.NONE.with(Field.CLIENT, "retry")));
  }

  @Test
  void shouldGiveNoOwnerToTheRestartOfABatchOrOfAScheduledRun() {
    // when
    TaggedFields batch = restarted(Starter.joined(OF_ANN, "bob", false));
    TaggedFields scheduled = restarted(OF_ANN.with(Field.PLANNED_TIME, "1"));

    // then
    assertFalse(Starter.isOwner("ann", batch));
    assertFalse(Starter.isOwner("ann", scheduled));
    assertFalse(Starter.isOwner("retry", scheduled));
  }

  private static TaggedFields restarted(TaggedFields ended) {
    return Starter.ofRetry(ended, "otto").with(Field.CLIENT, "retry");
  }
}
