package io.distric.workflow;

import static io.distric.workflow.FlowSketch.flow;
import static io.distric.workflow.TaskSketch.task;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.InstanceFilter;
import io.distric.api.Status;
import io.distric.api.ends.EndFilter;
import io.distric.command.Command;
import io.distric.command.Entry;
import io.distric.command.Labels;
import io.distric.dsl.ast.Options;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import io.distric.protocol.Assignment;
import io.distric.workflow.state.views.DeadLetter;
import io.distric.workflow.state.views.DeadLetterFilter;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the processor time of first pages with 10 000 open instances and with many more, while
 * instances start and end. {@code -Ddistric.open=1000000} sets the higher number.
 */
@Tag("long")
final class ListTimeTest {

  private static final int FEW = 10_000;
  private static final int MANY = Integer.getInteger("distric.open", 50_000);
  private static final int PAGE = 100;
  private static final int ROUNDS = 200;

  /** Number of the instances that the rare filters select. They are the oldest ones. */
  private static final int RARE = 2 * PAGE;

  private static final String LABELLED =
      """
      workflow plain { labels { customer: input.customer, region: "eu" }  task a: t.a }
      workflow waiting { labels { customer: input.customer, region: "eu" }  wait a: signal("a") }
      """;

  @TempDir Path folder;

  /** Reads a first page and returns its size. */
  private interface FirstPage {
    int read(InstanceQueries queries) throws IOException;
  }

  @Test
  void shouldReadFirstPagesInTheSameTimeWithFewAndManyInstances() throws IOException {
    // given
    Partition few = new Partition(FEW);
    Partition many = new Partition(MANY);

    try (ListRig small = new ListRig(folder.resolve("few"), List.of(few.rig));
        ListRig large = new ListRig(folder.resolve("many"), List.of(many.rig))) {
      for (Map.Entry<String, FirstPage> page : pages().entrySet()) {
        // when
        long[] withFew = new long[ROUNDS];
        long[] withMany = new long[ROUNDS];
        for (int i = 0; i < ROUNDS; i++) {
          withFew[i] = few.changeAndRead(small.queries, page.getValue());
          withMany[i] = many.changeAndRead(large.queries, page.getValue());
        }

        // then
        String result =
            "%s: %d us with %d open instances, %d us with %d"
                .formatted(
                    page.getKey(), median(withFew) / 1000, FEW, median(withMany) / 1000, MANY);
        System.out.println(result);
        assertTrue(median(withMany) < 2 * median(withFew), result);
      }
    }
  }

  private static Map<String, FirstPage> pages() {
    Map<String, FirstPage> pages = new LinkedHashMap<>();
    pages.put("all instances", instances(Set.of(), null, Set.of()));
    pages.put("rare status", instances(Set.of(Status.COMPENSATING), null, Set.of()));
    pages.put("rare workflow", instances(Set.of(), "undone", Set.of()));
    pages.put("rare status of a task", instances(Set.of(), null, Set.of(Status.FAILED)));
    pages.put("label of 100 instances", labelled("customer:7"));
    pages.put("label of all instances", labelled("region:eu"));
    pages.put("both labels", labelled("region:eu", "customer:7"));
    pages.put(
        "dead letters",
        it -> it.deadLetters(DeadLetterFilter.ALL, DeadLetter.Position.START, PAGE).size());
    return pages;
  }

  private static FirstPage instances(Set<Status> statuses, String workflow, Set<Status> tasks) {
    InstanceFilter filter =
        new InstanceFilter(
            statuses, workflow, null, null, null, 0, Long.MAX_VALUE, tasks, null, null);
    return queries -> queries.list(filter, "", PAGE).instances().size();
  }

  private static FirstPage labelled(String... labels) {
    InstanceFilter filter =
        new InstanceFilter(
            Set.of(),
            null,
            null,
            null,
            null,
            0,
            Long.MAX_VALUE,
            Set.of(),
            null,
            null,
            null,
            Labels.parse(List.of(labels)),
            null,
            false,
            EndFilter.ALL);
    return queries -> queries.list(filter, "", PAGE).instances().size();
  }

  private static long median(long[] nanos) {
    return Arrays.stream(nanos).sorted().toArray()[nanos.length / 2];
  }

  /** A partition with open instances, and a tenth as many dead letters. */
  private static final class Partition {

    final EngineRig rig =
        new EngineRig(flow("undone", task("a").undo("u"), task("b").after("a")).onFailure(true));
    private List<Assignment> running = List.of();
    private int messages;

    Partition(int open) {
      new SourceReader()
          .read(new SourceText("a.distric", LABELLED))
          .model()
          .workflows()
          .forEach(it -> rig.workflows.put(it.id(), it));
      rig.reservations = List.of(new Entry.SlotReservation("w1", "s1", List.of(), 1000));
      fail(complete(start("undone", RARE)));
      for (int failed = 0; failed < open / 10; failed += 1000) {
        fail(start("plain", 1000));
      }
      running = start("plain", 10);
      rig.reservations = List.of();
      while (rig.engine.gauges().openInstances() < open) {
        start("waiting", 1000);
      }
      rig.reservations = List.of(new Entry.SlotReservation("w1", "s1", List.of(), 10));
    }

    /** Ends some old instances and starts new ones. Returns the time of a page in nanoseconds. */
    long changeAndRead(InstanceQueries queries, FirstPage page) throws IOException {
      List<Command> commands = messages("plain", running.size());
      running.forEach(task -> commands.add(EngineRig.completion(task, "{}")));
      running = apply(commands);
      long start = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
      int size = page.read(queries);
      long nanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - start;
      assertEquals(PAGE, size);
      assertEquals(10, running.size());
      return nanos;
    }

    private List<Assignment> start(String workflow, int count) {
      return apply(messages(workflow, count));
    }

    private List<Command> messages(String workflow, int count) {
      List<Command> commands = new ArrayList<>();
      for (int i = 0; i < count; i++) {
        // A customer has one page of instances. Those of customer 7 are old, and stay open.
        int open = rig.engine.gauges().openInstances() + i;
        String input = "{\"customer\":" + (open / PAGE - FEW / 2 / PAGE + 7) + "}";
        commands.add(EngineRig.message("m-" + messages++, workflow, input, Options.NONE));
      }
      return commands;
    }

    private List<Assignment> complete(List<Assignment> tasks) {
      return apply(tasks.stream().map(task -> EngineRig.completion(task, "{}")).toList());
    }

    private void fail(List<Assignment> tasks) {
      apply(
          tasks.stream()
              .<Command>map(it -> new Command.FailTask(it.task(), it.attempt(), "e", "", false))
              .toList());
    }

    private List<Assignment> apply(List<Command> commands) {
      rig.now++;
      return rig.apply(commands.toArray(Command[]::new)).assignments();
    }
  }
}
