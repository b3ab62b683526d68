package io.distric.erasure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Command;
import io.distric.command.Erasure;
import io.distric.command.MessageSignals;
import io.distric.command.Requester;
import io.distric.command.Retry;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import io.distric.workflow.SignalRig;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An erasure removes the waiting signals with {@code start}, or names their holder. */
final class StartingSignalErasureTest {

  private static final String CUSTOMER = "customer-7";

  private static final String WORKFLOW =
      """
      workflow main {
        labels { customer: input.customer }
        wait got: signal("put")
        task open: good after got undo { task close: good }
        wait rest: 1s after open
        task book: %s after rest
      }
      """;

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({
    "open, LABEL, customer", "failed, LABEL, customer", "undone, LABEL, customer",
    "open, BUSINESS_KEY, main", "failed, BUSINESS_KEY, main", "undone, BUSINESS_KEY, main",
    "open, SUBJECT, ''", "failed, SUBJECT, ''", "undone, SUBJECT, ''"
  })
  void shouldLeaveNoSignalThatStartsAnInstance(String holder, Erasure.Kind kind, String name)
      throws Exception {
    try (ErasureRig rig = new ErasureRig(folder, WORKFLOW.formatted("bad"))) {
      // given
      UUID first = put(rig, "m1", CUSTOMER, CUSTOMER);
      put(rig, "m2", CUSTOMER, CUSTOMER);
      advance(rig, holder.equals("open") ? 0 : 1000);
      if (holder.equals("undone")) {
        rig.apply(1, new Command.RetryInstance(first, Requester.UNKNOWN, new Retry.UndoOnly()));
      }
      assertTrue(rig.state().contains(CUSTOMER));
      rig.requests.clear();

      // when
      Eraser eraser = rig.eraser(kind, name, CUSTOMER);
      eraser
          .search(false)
          .open()
          .forEach(
              it -> rig.apply(1, new Command.CancelInstance(it, "", false, Requester.UNKNOWN)));
      eraser.erase(eraser.search(false));

      // then
      assertFalse(rig.state().contains(CUSTOMER));
      advance(rig, 25 * 3_600_000);
      advance(rig, 1);
      assertEquals(List.of(), rig.requests);
    }
  }

  @Test
  void shouldNameTheInstanceOfAnotherCustomerToWhichASignalHasPassed() throws Exception {
    try (ErasureRig rig = new ErasureRig(folder, WORKFLOW.formatted("good"))) {
      // given
      put(rig, "m1", "team", "other");
      put(rig, "m2", "team", "other");
      put(rig, "m3", "team", CUSTOMER);
      advance(rig, 1000);
      UUID holder = put(rig, "m4", "team", "other");

      // when
      Findings found = rig.erase(Erasure.Kind.SUBJECT, "", CUSTOMER);

      // then
      assertEquals(Set.of(holder), found.remainders().get(Remainder.RECEIVER));
    }
  }

  @Test
  void shouldNameAnInstanceThatASignalStartsDuringTheErasure() throws Exception {
    try (ErasureRig rig =
        new ErasureRig(
            folder,
            WORKFLOW
                .formatted("good")
                .replace("(\"put\")", "(\"put\") after late wait late: 1s"))) {
      // given
      put(rig, "m1", CUSTOMER, CUSTOMER);
      put(rig, "m2", CUSTOMER, CUSTOMER);
      Eraser eraser = rig.eraser(Erasure.Kind.LABEL, "customer", CUSTOMER);
      advance(rig, 1000);
      advance(rig, 1000);

      // when
      Findings found = eraser.search(false);

      // then
      assertEquals(
          Set.of(put(rig, "m3", CUSTOMER, CUSTOMER)), found.remainders().get(Remainder.RECEIVER));
    }
  }

  private static void advance(ErasureRig rig, long millis) {
    rig.now += millis;
    rig.apply(1, new Command.Advance());
  }

  private static UUID put(ErasureRig rig, String id, String key, String customer) {
    String data = "{'customer':'" + customer + "'}";
    var signal = SignalRig.signal("put", key, data, 0).starting(rig.run("main", data));
    TaggedFields fields =
        new MessageSignals(List.of(signal), List.of(), 1 << 20)
            .addTo(TaggedFields.NONE.with(Field.SUBJECT, customer));
    return Objects.requireNonNull(rig.send(id, fields).signals().getFirst().instance());
  }
}
