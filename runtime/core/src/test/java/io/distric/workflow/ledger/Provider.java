package io.distric.workflow.ledger;

import io.distric.command.Command;
import io.distric.protocol.Assignment;
import io.distric.workflow.EngineRig;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** Answers requests, with random faults, and books them in the {@link Ledger}. */
final class Provider {

  private static final List<String> LISTS =
      List.of("[\"a\",\"b\"]", "[\"b\",\"a\"]", "[\"b\",\"c\"]", "[\"a\"]");

  private enum Fate {
    ANSWERED,
    REFUSED,
    UNAVAILABLE,
    ANSWER_LOST,
    REQUEST_LOST
  }

  /**
   * The report that a worker is going to send.
   *
   * @param report null: the worker sends none, so that the attempt times out
   */
  record Answer(
      Assignment task, Request request, @Nullable Effect effect, @Nullable Command report) {}

  private final SplittableRandom random;
  private final Ledger ledger;
  private final Journal journal;
  private int faultPercent;
  private int undoFaultPercent;
  private boolean healthy;

  Provider(SplittableRandom random, Ledger ledger, Journal journal) {
    this.random = random;
    this.ledger = ledger;
    this.journal = journal;
    this.faultPercent = 8 + random.nextInt(35);
    this.undoFaultPercent = random.nextBoolean() ? 0 : random.nextInt(50);
  }

  /** Lets all further requests succeed, and all loops end. */
  void recover() {
    faultPercent = 0;
    undoFaultPercent = 0;
    healthy = true;
  }

  /**
   * Handles a request at once.
   *
   * @param failure names the failure for which a task of {@code on failure} runs; else empty
   */
  Answer call(Assignment task, Request request, String failure) {
    Fate fate = fate(request);
    boolean arrives = fate == Fate.ANSWERED || fate == Fate.ANSWER_LOST;
    int line = journal.lines.size();
    Effect effect =
        request.undoes() ? ledger.undo(request, arrives) : ledger.make(request, arrives, failure);
    int id = effect == null ? 0 : effect.id;
    String result = fate == Fate.ANSWERED ? result(request, id) : "";
    journal.lines.add(line, "    #" + id + " " + request + " -> " + fate + " " + result);
    boolean strict = request.place().step().ordered;
    Command report =
        switch (fate) {
          case ANSWERED -> EngineRig.completion(task, result);
          case REFUSED -> failure(task, "http_4xx", false);
          case UNAVAILABLE -> failure(task, strict ? "http_503" : "http_5xx", true);
          case ANSWER_LOST, REQUEST_LOST ->
              random.nextInt(4) == 0 ? null : failure(task, strict ? "http_504" : "timeout", true);
        };
    return new Answer(task, request, effect, report);
  }

  private Fate fate(Request request) {
    if (random.nextInt(100) >= (request.undoes() ? undoFaultPercent : faultPercent)) {
      return Fate.ANSWERED;
    }
    return switch (random.nextInt(8)) {
      case 0, 1, 2 -> ledger.knows(request) ? Fate.UNAVAILABLE : Fate.REFUSED;
      case 3, 4 -> Fate.UNAVAILABLE;
      case 5, 6 -> Fate.ANSWER_LOST;
      default -> Fate.REQUEST_LOST;
    };
  }

  private String result(Request request, int id) {
    if (request.place().step().kind != Step.Kind.LOOKUP) {
      return "{\"id\":" + id + ",\"n\":" + id + "}";
    }
    int n = healthy ? 1 : 1 + random.nextInt(2);
    return "{\"n\":" + n + ",\"list\":" + LISTS.get(random.nextInt(LISTS.size())) + "}";
  }

  private static Command failure(Assignment task, String code, boolean retryable) {
    return new Command.FailTask(task.task(), task.attempt(), code, code, retryable);
  }
}
