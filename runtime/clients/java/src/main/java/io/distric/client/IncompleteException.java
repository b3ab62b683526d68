package io.distric.client;

import io.distric.client.json.Json;
import io.distric.client.json.JsonMap;
import io.distric.client.model.BulkAction;
import io.distric.client.model.Failure;
import io.distric.client.model.Instance;
import io.distric.client.model.Problem;
import io.distric.client.model.Receipt;
import io.distric.client.model.Result;
import io.distric.client.model.Status;
import io.distric.client.model.View;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A node has answered, but the answer lacks a part of the result that the call asked for. The other
 * parts have had their effect, so read the {@linkplain #items answer} before you repeat the call.
 */
public final class IncompleteException extends DistricException {

  private static final long serialVersionUID = 1L;
  private static final String TIMED_OUT = "DC-7006";

  private final @Nullable String code;

  /** Text, because exceptions are serializable. */
  private final String answer;

  private record Lack(String message, @Nullable String code) {}

  private IncompleteException(Lack lack, String answer) {
    super(lack.message, null);
    this.code = lack.code;
    this.answer = answer;
  }

  /** Returns the answer as JSON or NDJSON. */
  public String text() {
    return answer;
  }

  /**
   * Returns the objects that the call would have returned, also if it is only one.
   *
   * @param view such as {@code Receipt::new}
   */
  public <T> List<T> items(Function<JsonMap, T> view) {
    return Receipts.objects(answer).stream().map(view).toList();
  }

  /** Returns the code of the first refusal or failure, or {@code DC-7006} after a time-out. */
  @Override
  public Optional<String> code() {
    return Optional.ofNullable(code);
  }

  /** Requires that no message was refused, and that each wait has succeeded. */
  static Receipts check(Receipts receipts, boolean awaitsResults) {
    List<Receipt> items = receipts.items();
    for (int i = 0; i < items.size(); i++) {
      Lack lack = lackOf(items.get(i), awaitsResults).orElse(null);
      if (lack != null) {
        String place = items.size() == 1 ? "" : "message %d of the batch: ".formatted(i);
        throw new IncompleteException(new Lack(place + lack.message, lack.code), receipts.text())
            .withOutcomeUnknown(
                items.stream()
                    .flatMap(it -> it.error().stream())
                    .anyMatch(Problem::isOutcomeUnknown));
      }
    }
    return receipts;
  }

  static Receipt check(Receipt receipt, boolean awaitsResults) {
    return require(receipt, lackOf(receipt, awaitsResults));
  }

  /** Requires that the instance has used the signal for which the call has waited. */
  static Instance check(Instance signalled) {
    return require(signalled, lackOfSignal(signalled.json()));
  }

  /** Requires that a cancellation has not made a dead letter of its instance. */
  static Instance checkCancelled(Instance instance) {
    if (instance.status() != Status.FAILED) {
      return instance;
    }
    String message = "instance " + instance.id() + " has failed instead, and is a dead letter";
    Lack lack = new Lack(message, instance.error().map(Failure::code).orElse(null));
    throw new IncompleteException(lack, instance.json().toString());
  }

  /** Requires that an action has changed all its instances. A dry run only has to complete. */
  static BulkAction check(BulkAction action) {
    long left = action.isDryRun() ? 0 : action.refused() + action.deadLetters() + action.undoing();
    if (action.endedAt().isEmpty() || (action.status().equals("completed") && left == 0)) {
      return action;
    }
    String message =
        "bulk action %s is %s: %d done, %d refused, %d dead letters, %d undoing%s"
            .formatted(
                action.id(),
                action.status(),
                action.done(),
                action.refused(),
                action.deadLetters(),
                action.undoing(),
                action.message().map(why -> "; " + why).orElse(""));
    String first = action.refusals().stream().findFirst().map(it -> it.code()).orElse(null);
    throw new IncompleteException(new Lack(message, first), action.json().toString());
  }

  /** Requires that the change of no instance was refused. */
  static void checkChanges(List<? extends View> results) {
    List<JsonMap> all = results.stream().map(View::json).toList();
    List<JsonMap> refused = all.stream().filter(it -> it.findObject("error").isPresent()).toList();
    if (refused.isEmpty()) {
      return;
    }
    Failure first = new Failure(refused.get(0).object("error"));
    Optional<String> letter = refused.get(0).findText("id");
    String message =
        "refused %s: %d; the first is %s: %s"
            .formatted(
                letter.isPresent() ? "dead letters" : "instances",
                refused.size(),
                letter.orElseGet(() -> refused.get(0).text("workflow_instance_id")),
                first.message());
    throw new IncompleteException(new Lack(message, first.code()), Json.write(all));
  }

  private static <T extends View> T require(T answer, Optional<Lack> lack) {
    if (lack.isPresent()) {
      throw new IncompleteException(lack.get(), answer.json().toString());
    }
    return answer;
  }

  private static Optional<Lack> lackOf(Receipt receipt, boolean awaitsResults) {
    return receipt
        .error()
        .map(it -> new Lack("refused with " + it.code() + ": " + it.detail(), it.code()))
        .or(
            () ->
                awaitsResults
                    ? lackOfActions(receipt).or(() -> lackOfResults(receipt))
                    : lackOfSignal(receipt.json()));
  }

  /** A cancellation that finds no instance has its result. */
  private static Optional<Lack> lackOfActions(Receipt receipt) {
    Stream<Lack> signals =
        receipt.signals().stream()
            .filter(it -> it.status().equals("unmatched") || isRefused(it.json()))
            .map(it -> lackOfAction("signal '" + it.name() + "'", it.json()));
    Stream<Lack> cancellations =
        receipt.cancellations().stream()
            .filter(it -> isRefused(it.json()))
            .map(it -> lackOfAction("cancellation", it.json()));
    return Stream.concat(signals, cancellations).findFirst();
  }

  private static boolean isRefused(JsonMap action) {
    return action.text("status").equals("refused") || action.findNumber("refused").orElse(0) > 0;
  }

  private static Lack lackOfAction(String what, JsonMap action) {
    String message =
        "the %s for workflow '%s' %s%s"
            .formatted(
                what,
                action.text("workflow_id"),
                isRefused(action) ? "was refused" : "has reached no instance",
                action.findText("reason").map(it -> ": " + it).orElse(""));
    return new Lack(message, null);
  }

  private static Optional<Lack> lackOfResults(Receipt receipt) {
    for (Result result : receipt.results()) {
      if (result.status() != Status.COMPLETED) {
        String message =
            "instance %s has ended as %s%s"
                .formatted(
                    result.instanceId(),
                    result.status().word(),
                    result.error().map(it -> ": " + it.message()).orElse(""));
        return Optional.of(new Lack(message, result.error().map(Failure::code).orElse(null)));
      }
    }
    List<String> ended = receipt.results().stream().map(Result::instanceId).toList();
    return receipt.instances().stream()
        .filter(id -> !ended.contains(id))
        .findFirst()
        .map(id -> new Lack("instance " + id + " has no result yet; wait for it again", TIMED_OUT));
  }

  private static Optional<Lack> lackOfSignal(JsonMap answer) {
    String outcome = answer.findText("wait_outcome").orElse("used");
    String advice = answer.findText("signal_advice").orElse("done");
    if (outcome.equals("used") && advice.equals("done")) {
      return Optional.empty();
    }
    String message =
        "the wait for the signal has ended with '%s'; follow the signal_advice of the answer"
            .formatted(outcome);
    return Optional.of(new Lack(message, outcome.equals("timeout") ? TIMED_OUT : null));
  }
}
