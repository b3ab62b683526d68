package io.distric.verticle.route;

import io.distric.access.AuditText;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.catalog.log.Author;
import io.distric.verticle.refusal.RefusedException;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.ext.web.RoutingContext;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Gatherers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the actions of operators: the request before the action, and the outcome after it. The
 * response does not wait for the outcome, because an action can make the log unavailable to this
 * node. Thread-safe.
 */
public final class AuditedActions {

  private static final Logger LOG = LoggerFactory.getLogger(AuditedActions.class);
  private static final String OUTCOMES = "outcomes";
  private static final int INFLIGHT_MAX = 64;
  private static final int WAIT_SECONDS_MAX = 5;
  private static final int ERRORS = 400;

  /** Maximum number of instances in one record. */
  private static final int RECORD_IDS_MAX = 50;

  private final AuditLog audit;
  private final BlockingReads threads = new BlockingReads(INFLIGHT_MAX);

  /** Outcomes that are being written. Each one belongs to a request whose record was stored. */
  private final Set<Future<Void>> writing = ConcurrentHashMap.newKeySet();

  AuditedActions(AuditLog audit) {
    this.audit = audit;
  }

  /** Records a request, and then continues with it. */
  void begin(Call call, AuditText what, Runnable then) {
    Author author = call.author();
    call.pauseBody();
    threads.run(
        call,
        () -> audit.record(author, what.between("requested: ", "").visible()),
        problem -> {
          if (problem.isPresent()) {
            call.fail(new RefusedException(problem.get()));
          } else {
            recordAtEnd(call.context(), author, what);
            then.run();
          }
          call.resumeBody();
        });
  }

  /**
   * Sets the outcome of an action whose target is in the body of the request. Any thread.
   *
   * @param records the text of each record
   */
  public static void describe(Call call, List<String> records) {
    call.context().put(OUTCOMES, records.stream().map(AuditText::of).toList());
  }

  /** Sets the outcome of an action whose request has values that can be erased. Any thread. */
  public static void describe(Call call, AuditText record) {
    call.context().put(OUTCOMES, List.of(record));
  }

  /**
   * Sets the outcomes of an action for many instances. Instances with the same outcome share a
   * record. Any thread.
   *
   * @param outcomes for each instance, the reason why it was refused, or an empty value
   */
  public static void describe(Call call, String action, Map<UUID, Optional<Problem>> outcomes) {
    record Ending(String outcome, String cause) {}
    Map<Ending, List<String>> ids = new LinkedHashMap<>();
    outcomes.forEach(
        (id, problem) ->
            ids.computeIfAbsent(
                    problem
                        .map(it -> new Ending(outcome(it), cause(it).replace(id.toString(), "…")))
                        .orElse(new Ending("done", "")),
                    _ -> new ArrayList<>())
                .add(id.toString()));
    List<String> records = new ArrayList<>();
    ids.forEach(
        (ending, all) ->
            all.stream()
                .gather(Gatherers.windowFixed(RECORD_IDS_MAX))
                .map(
                    some ->
                        "%s: %s %s%s"
                            .formatted(
                                ending.outcome, action, String.join(", ", some), ending.cause))
                .forEach(records::add));
    describe(call, records);
  }

  /** Continues with a request when the outcomes of all answered actions are in the log. */
  void awaitOutcomes(Call call, Runnable then) {
    Future<Void> all = Future.join(List.copyOf(writing)).mapEmpty();
    Future.fromCompletionStage(all.toCompletionStage(), call.vertx().getOrCreateContext())
        .timeout(WAIT_SECONDS_MAX, TimeUnit.SECONDS)
        .onComplete(written -> then.run());
  }

  private void recordAtEnd(RoutingContext context, Author author, AuditText what) {
    AtomicBoolean ended = new AtomicBoolean();
    context.addHeadersEndHandler(
        sent -> {
          if (!ended.getAndSet(true)) {
            String cause =
                context.failure() instanceof RefusedException refused
                    ? cause(refused.problem())
                    : "";
            write(
                author,
                context.get(OUTCOMES, List.of(what.between(outcome(context) + ": ", cause))));
          }
        });
    context.addEndHandler(
        closed -> {
          if (!ended.getAndSet(true)) {
            write(
                author,
                List.of(what.between("outcome unknown, because the client disconnected: ", "")));
          }
        });
  }

  private static String outcome(RoutingContext context) {
    int status = context.response().getStatusCode();
    if (status < ERRORS) {
      return "done";
    }
    if (context.failure() instanceof RefusedException refused) {
      return outcome(refused.problem());
    }
    return (status < 500 ? "refused" : "outcome unknown") + " (status " + status + ")";
  }

  /** Returns the beginning of the record for an action that ended with an error. */
  public static String outcome(Problem problem) {
    boolean unknown = problem.outcomeUnknown() || problem.status() == 500;
    return "%s (%s)".formatted(unknown ? "outcome unknown" : "refused", problem.code());
  }

  /** Returns the end of the record, which names the guard that has refused an action. */
  private static String cause(Problem problem) {
    return problem.code().equals(ProblemCode.APPROVAL_AVOIDED.code())
        ? "; " + problem.detail()
        : "";
  }

  private void write(Author author, List<AuditText> records) {
    Promise<Void> written = Promise.promise();
    writing.add(written.future());
    Thread.startVirtualThread(
        () -> {
          try {
            records.forEach(record -> write(author, record.visible()));
          } finally {
            writing.remove(written.future());
            written.complete();
          }
        });
  }

  private void write(Author author, AuditText record) {
    try {
      audit.record(author, record).ifPresent(problem -> warn(author, record, problem.detail()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      // The node can stop in the meantime.
      warn(author, record, e.toString());
    }
  }

  private static void warn(Author author, AuditText record, String cause) {
    LOG.warn(
        "The audit log may lack the record '{}' of client '{}': {}",
        record.withoutDetails(),
        author.who(),
        cause);
  }
}
