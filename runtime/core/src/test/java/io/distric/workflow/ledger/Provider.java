package io.distric.workflow.ledger;

import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.command.Entry.Delivery;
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
  private final Fallbacks fallbacks;
  private int faultPercent;
  private int undoFaultPercent;
  private boolean healthy;

  Provider(SplittableRandom random, Ledger ledger, Fallbacks fallbacks, Journal journal) {
    this.fallbacks = fallbacks;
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
   * @param level the engine level, from which on the worker may say how far the request got
   */
  Answer call(Assignment task, Request request, String failure, int level, int version) {
    boolean denies = !healthy && fallbacks.mayDeny(request, version) && random.nextBoolean();
    Fate fate = denies ? Fate.REFUSED : fate(request);
    boolean arrives = fate == Fate.ANSWERED || fate == Fate.ANSWER_LOST;
    int line = journal.lines.size();
    Effect effect =
        request.undoes() ? ledger.undo(request, arrives) : ledger.make(request, arrives, failure);
    if (!request.undoes() && effect != null) {
      fallbacks.sent(effect, fate == Fate.REFUSED, arrives || fate == Fate.REQUEST_LOST);
    }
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
    if (report instanceof Command.FailTask failed && EngineFeature.REPORTED_DELIVERY.isIn(level)) {
      report = withDelivery(failed, fate);
    }
    return new Answer(task, request, effect, report);
  }

  /**
   * Returns the report of an old or a new worker. Some codes of a new one contradict the fate, so
   * that the ledger notices an engine that follows the code. It draws no random number, because
   * that would change the stories of all seeds.
   */
  private Command withDelivery(Command.FailTask failed, Fate fate) {
    int variant = journal.lines.size() % 4;
    if (variant == 0) {
      return failed;
    }
    return switch (fate) {
      case ANSWERED, REFUSED -> failed.withDelivery(Delivery.ANSWERED);
      case UNAVAILABLE ->
          switch (variant) {
            case 1 -> failed.withDelivery(Delivery.ANSWERED);
            case 2 -> recoded(failed, "connection_lost", true).withDelivery(Delivery.NOT_SENT);
            default -> recoded(failed, "auth_failed", false).withDelivery(Delivery.BLOCKED);
          };
      case ANSWER_LOST, REQUEST_LOST ->
          (variant == 1 ? recoded(failed, "io_error", true) : failed)
              .withDelivery(Delivery.UNKNOWN);
    };
  }

  private static Command.FailTask recoded(Command.FailTask failed, String code, boolean retryable) {
    return new Command.FailTask(failed.task(), failed.attempt(), code, code, retryable);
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
