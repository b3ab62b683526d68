package io.distric.workflow.decide.flow;

import io.distric.api.Event;
import io.distric.command.EngineFeature;
import io.distric.dsl.value.JsonWriter;
import io.distric.workflow.decide.draft.FollowUp;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.draft.LastRound;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.PlanNode.Foreach;
import io.distric.workflow.plan.ReadParts;
import io.distric.workflow.plan.WorkflowLanguage;
import io.distric.workflow.state.collections.ChunkedList;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.TaskState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Collects the results of nested instances, and keeps them within the size limit of results. */
public final class LoopResults {

  private static final String TOO_LARGE = "result_too_large";

  /** Replaces the result of an element if no expression reads it. */
  private static final byte[] EMPTY = {};

  private LoopResults() {}

  /** Adds the result of a completed instance. Sets the failure if the results are too large. */
  public static NestedRuns add(
      InstanceDraft instance, PlanNode node, NestedRuns runs, FollowUp.Ended end) {
    if (!(node.work() instanceof Foreach loop)) {
      NestedRuns last = runs.completed(LastRound.RESULTS, end.result());
      return end.steps() == null ? last : last.completed(LastRound.STEPS, end.steps());
    }
    if (!loop.reads().isRead()) {
      return runs.completed(end.number(), EMPTY);
    }
    if (instance.plan().isHostRun()) {
      return runs.completed(
          end.number(), reduce(instance, ReadParts.EXIT_CODES, end.number(), end.result()));
    }
    byte[] result =
        runs.isReduced()
            ? reduce(instance, loop.reads().result(), end.number(), end.result())
            : end.result();
    return withinLimit(instance, node, runs.completed(end.number(), result));
  }

  /**
   * Reduces the results of a {@code foreach} if they are too large, and sets the failure if that is
   * not enough. Smaller results stay whole, for operators and for corrected versions of the
   * workflow.
   */
  static NestedRuns withinLimit(InstanceDraft instance, PlanNode node, NestedRuns runs) {
    int bytesMax = instance.context().limits().resultBytesMax();
    if (!instance.has(EngineFeature.REDUCED_LOOP_RESULTS)
        || !(node.work() instanceof Foreach loop)
        || !loop.reads().isRead()
        || (runs.failure() != null && runs.isReduced())
        || listBytes(runs) <= bytesMax) {
      return runs;
    }
    // Also if they are reduced already: after a move, the workflow may read fewer parts.
    NestedRuns reduced = reduce(instance, loop, runs);
    if (listBytes(reduced) <= bytesMax || reduced.failure() != null) {
      return reduced;
    }
    String message =
        "the parts of the results of '"
            + node.id()
            + "' that expressions read have more than "
            + bytesMax
            + " bytes; read"
            + " single fields instead of whole results, or raise execute.resultBytesMax";
    return reduced.failed(new Event.Failure(TOO_LARGE, message));
  }

  /** Returns the size of the results with brackets and commas. */
  private static long listBytes(NestedRuns runs) {
    return runs.resultBytes() + runs.results().size() + 1;
  }

  private static NestedRuns reduce(InstanceDraft instance, Foreach loop, NestedRuns runs) {
    ReadParts parts = loop.reads().result();
    List<byte @Nullable []> reduced = new ArrayList<>();
    for (int i = 0; i < runs.results().size(); i++) {
      byte[] result = runs.results().get(i);
      reduced.add(result == null ? null : reduce(instance, parts, i, result));
    }
    return runs.withResults(ChunkedList.of(reduced), true);
  }

  private static byte[] reduce(InstanceDraft instance, ReadParts list, int number, byte[] result) {
    ReadParts parts = list.element(number);
    WorkflowLanguage language = instance.language();
    return parts.isWhole() ? result : language.print(parts.keep(language.parse(result)));
  }

  /** Completes a step with the results of its nested instances, unless they are too large. */
  static void complete(InstanceDraft instance, PlanNode node) {
    ChunkedList<byte[]> results = instance.runs(node.ordinal()).results();
    byte[] result = results.get(LastRound.RESULTS);
    if (node.work() instanceof Foreach loop) {
      result =
          loop.reads().isRead()
              ? list(results, instance.has(EngineFeature.REDUCED_LOOP_RESULTS))
              : null;
    }
    result = result == null ? InstanceDraft.NOTHING : result;
    int bytesMax = instance.context().limits().resultBytesMax();
    if (result.length > bytesMax) {
      String message =
          "the results of '"
              + node.id()
              + "' have "
              + result.length
              + " bytes together; at most "
              + bytesMax
              + " are possible";
      Flow.failed(instance, node.ordinal(), new Event.Failure(TOO_LARGE, message));
      return;
    }
    Flow.completed(instance, node.ordinal(), result);
  }

  private static byte[] list(ChunkedList<byte[]> results, boolean lenient) {
    JsonWriter out = new JsonWriter();
    out.raw('[');
    results.forEach(
        result -> {
          // An element has no result if it completed in a version that did not read the loop.
          out.raw(result.length == 0 && lenient ? InstanceDraft.NOTHING : result);
          out.raw(',');
        });
    out.close(']');
    return out.toByteArray();
  }

  /** Returns the result of a loop's body: an object with the result of each step. */
  static byte[] ofBody(InstanceDraft body) {
    JsonWriter out = new JsonWriter();
    out.raw('{');
    for (PlanNode node : body.plan().nodes) {
      TaskState task = body.find(node.ordinal());
      byte[] result = task == null || node.part() != PlanNode.Part.MAIN ? null : task.result();
      if (node.work() instanceof PlanNode.Block && task != null && task.runs() != null) {
        addFields(out, task.runs().results().get(LastRound.RESULTS));
      } else if (result != null) {
        out.text(node.id());
        out.raw(':');
        out.raw(result);
        out.raw(',');
      }
    }
    out.close('}');
    return out.toByteArray();
  }

  /** The steps of a block count as steps of the body around it. */
  private static void addFields(JsonWriter out, byte @Nullable [] object) {
    if (object != null && object.length > InstanceDraft.NOTHING.length) {
      out.raw(Arrays.copyOfRange(object, 1, object.length - 1));
      out.raw(',');
    }
  }
}
