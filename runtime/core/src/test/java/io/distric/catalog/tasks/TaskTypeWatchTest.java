package io.distric.catalog.tasks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.dsl.ast.Model;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.task.TaskDescription;
import io.distric.task.api.TaskPlugin;
import io.distric.task.api.TaskSignature;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests the warnings about active workflows when workers report their parameters. */
final class TaskTypeWatchTest {

  private static final String SOURCE =
      """
      workflow order {
        task a: shop.tax { amont: 1 }
        task b: shop.other
        task c: core.sleep
      }
      """;

  private record Reported(List<TaskDescription> described) implements TaskTypes {
    @Override
    public @Nullable TaskPlugin find(String type) {
      return null;
    }
  }

  @Test
  void shouldWarnOnceForEachSignatureAlsoIfTheCatalogIsLoadedLater() {
    // given
    List<TaskDescription> reported = new ArrayList<>();
    AtomicReference<Model> active = new AtomicReference<>(Model.EMPTY);
    TaskSignature signature = TaskSignature.of("").optional("amount", TaskSignature.Shape.NUMBER);
    TaskTypeWatch watch =
        new TaskTypeWatch(new Reported(reported), () -> Objects.requireNonNull(active.get()));
    reported.add(KnownType.of("shop.tax", true, 1, List.of(signature)).description().orElseThrow());
    assertEquals(List.of(), watch.newWarnings());

    // when
    active.set(new SourceReader().read(new SourceText("a.distric", SOURCE)).model());

    // then
    assertEquals(
        List.of(
            "Workflow 'order' does not fit the parameters that workers have reported: shop.tax"
                + " has no parameter 'amont'; did you mean amount? If it is intended, add the"
                + " comment 'intended: R503' to the declaration"),
        watch.newWarnings());
    assertEquals(List.of(), watch.newWarnings());
  }
}
