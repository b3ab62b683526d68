package io.distric.dsl.explore;

import io.distric.dsl.ast.Control;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Locality;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.TaskError;
import io.distric.dsl.ast.Test;
import io.distric.dsl.ast.Test.Answer;
import io.distric.dsl.ast.Test.Details;
import io.distric.dsl.explore.Experiment.Change;
import io.distric.dsl.explore.Experiment.Trouble;
import io.distric.dsl.task.FailIf;
import io.distric.dsl.task.TaskDescriptions;
import io.distric.dsl.testing.LiteralValues;
import io.distric.dsl.testing.StoryEffects;
import io.distric.dsl.testing.TaskFacts;
import io.distric.dsl.testing.WorkflowTrials.Call;
import io.distric.dsl.value.Times;
import io.distric.dsl.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Lets the mocked tasks of a story fail, lose their workers, or take long. */
record TaskDisturbances(Application application, Reach reach, Played played, Receiver receiver) {

  private static final int CALLS_MAX = 3;

  /** The code with which a worker refuses a request for a reason of its business. */
  private static final String OWN_REFUSAL = "refused";

  /** Takes each disturbed story. */
  interface Receiver {
    void add(Story disturbed, Change change, String sentence);
  }

  void disturbCalls(String task) {
    List<Call> calls = played.calls(task);
    List<Integer> answered =
        IntStream.range(0, calls.size())
            .filter(i -> calls.get(i).result() != Value.Missing.MISSING)
            .boxed()
            .toList();
    String code = temporaryError(application.task(task));
    for (int index : reach.limited(answered, CALLS_MAX, "calls of a task in a story")) {
      Optional<Integer> call = Optional.of(index + 1);
      Answer result = Story.mock(task, calls.get(index).result()).answer();
      Optional<Boolean> effect = calls.get(index).acted() ? Optional.empty() : Optional.of(false);
      if (connects(application.task(task))) {
        receiver.add(
            with(task, new Answer.Fault(code), new Details(call, Optional.empty(), false)),
            new Change.Unavailable(task, index + 1),
            "Task '%s' fails once with %s.".formatted(task, code));
      }
      receiver.add(
          with(task, result, new Details(call, effect, true)),
          new Change.Other("let the workflow handle the error worker_lost of '" + task + "'"),
          "The worker of task '%s' is lost before it reports.".formatted(task));
      Duration slow = Duration.ofMillis(timeLimit(application.task(task)).toMillis() * 9 / 10);
      receiver.add(
          played
              .story()
              .plus(
                  Test.Mock.of(task, result, new Details(call, effect, false))
                      .taking(LiteralValues.expression(new Value.Length(slow)))),
          new Change.Other("let the steps that depend on '" + task + "' wait for it"),
          "Task '%s' takes %s.".formatted(task, Times.spell(slow)));
      if (index > 0) {
        receiver.add(
            with(task, new Answer.Fault(refusal(task)), new Details(call, Optional.empty(), false)),
            failure(task),
            "Call %d of task '%s' is refused.".formatted(index + 1, task));
      }
    }
  }

  /** Coordinators run some tasks themselves, and a task for one host does its work there. */
  private static boolean connects(TaskFacts task) {
    boolean isLocal =
        task
            .options()
            .find(Locality.OPTION)
            .or(() -> task.workflow().taskDefaults().find(Locality.OPTION))
            .stream()
            .flatMap(it -> Locality.labelsOf(it).stream())
            .anyMatch(label -> !(label.value() instanceof Expr.Literal));
    return task.isHttp()
        || !(isLocal
            || TaskDescriptions.runsOnCoordinators(task.type())
            || task.type().startsWith("core."));
  }

  static String temporaryError(TaskFacts task) {
    return task.isHttp() ? "http_503" : TaskError.CONNECT_FAILED.code();
  }

  private static Duration timeLimit(TaskFacts task) {
    return task.options()
        .timeout()
        .or(() -> task.workflow().taskDefaults().timeout())
        .orElse(Duration.ofMinutes(5));
  }

  /** A worker's own code is final in a mock only at a task with {@code on refusal}. */
  private String refusal(String task) {
    TaskFacts facts = application.task(task);
    if (facts.isHttp()) {
      return "http_422";
    }
    return handlesRefusal(facts) ? OWN_REFUSAL : TaskError.BAD_INPUT.code();
  }

  private static boolean handlesRefusal(TaskFacts task) {
    return task.workflow().allSteps().stream()
        .anyMatch(
            it -> it instanceof Control.OnRefusal block && block.task().id().equals(task.id()));
  }

  /** Returns whether an error says that the partner has not carried out a request, and will not. */
  static boolean refuses(String code) {
    return code.equals(OWN_REFUSAL) || code.equals(FailIf.REFUSED) || !TaskError.isRetryable(code);
  }

  private static Change failure(String task) {
    return new Change.Other(
        Trouble.REFUSAL,
        "let the other effects wait for the success of '"
            + task
            + "', or undo them if it fails; keep those that must stay with 'commit'");
  }

  /** Only the refusal is for one call, because no retry follows it. */
  void fail(String task) {
    if (played.calls(task).getLast().result() == Value.Missing.MISSING) {
      return;
    }
    receiver.add(
        with(
            task,
            new Answer.Fault(refusal(task)),
            new Details(Optional.of(1), Optional.empty(), false)),
        failure(task),
        "Task '%s' is refused.".formatted(task));
    failAfterEffect(task);
  }

  void failAfterEffect(String task) {
    Call last = played.calls(task).getLast();
    TaskFacts facts = application.task(task);
    if (last.result() == Value.Missing.MISSING
        || !last.acted()
        || !StoryEffects.canChange(facts, last.params())) {
      return;
    }
    List<String> codes = new ArrayList<>();
    codes.add(facts.isHttp() ? "http_504" : TaskError.PLUGIN_ERROR.code());
    codes.add(TaskError.TIMEOUT.code());
    if (FailIf.of(facts.options()).stream().anyMatch(FailIf::effect)) {
      codes.add(FailIf.BAD_RESULT);
    }
    for (String code : codes) {
      receiver.add(
          with(
              task,
              new Answer.Fault(code),
              new Details(Optional.empty(), Optional.of(true), false)),
          new Change.Other(Trouble.DOUBT, cureOfDoubt(facts)),
          code.equals(TaskError.PLUGIN_ERROR.code())
              ? "Task '%s' has its effect, but then reports an error.".formatted(task)
              : "Task '%s' has its effect, but fails with %s.".formatted(task, code));
    }
  }

  private static String cureOfDoubt(TaskFacts task) {
    String cure =
        task.workflow().isOrdered() && task.owner().optional() && !task.isUndo()
            ? "remove 'optional' from '%s', and move the steps for a refusal into its 'on refusal'"
            : "treat a failure of '%s' as a possible effect: undo it, or test its effect_stands";
    return cure.formatted(task.name())
        + (Application.isOn(task.workflow(), Options.STRICT_EFFECTS)
            ? ""
            : "; set strict_effects: true");
  }

  /** Lets each call of a task fail without an effect. Only the table of outcomes tries this. */
  void failAlways(String task) {
    TaskFacts facts = application.task(task);
    if (played.calls(task).getLast().result() == Value.Missing.MISSING) {
      return;
    }
    receiver.add(
        with(task, new Answer.Fault(facts.isHttp() ? refusal(task) : OWN_REFUSAL), Details.NONE),
        failure(task),
        (played.calls(task).size() > 1
                ? "Each call of task '%s' is refused."
                : "Task '%s' is refused.")
            .formatted(task));
    if (connects(facts)) {
      receiver.add(
          with(task, new Answer.Fault(temporaryError(facts)), Details.NONE),
          new Change.Other(Trouble.OUTAGE, "let the workflow wait for the end of the outage"),
          "The service of task '%s' is down until the retries end.".formatted(task));
    }
    if (handlesRefusal(facts)) {
      refuseBehindDoubt(task);
    }
  }

  /** The lost call has no effect, because a sound partner does not refuse a booked key. */
  private void refuseBehindDoubt(String task) {
    Answer result = Story.mock(task, played.calls(task).getLast().result()).answer();
    Details lost = new Details(Optional.of(1), Optional.of(false), true);
    Details second = new Details(Optional.of(2), Optional.empty(), false);
    receiver.add(
        with(task, result, lost).plus(Test.Mock.of(task, new Answer.Fault(refusal(task)), second)),
        new Change.Other("let an operator ask the receiver of '" + task + "'"),
        "The worker of task '%s' is lost, and the next attempt is refused.".formatted(task));
  }

  private Story with(String task, Answer answer, Details details) {
    return played.story().plus(Test.Mock.of(task, answer, details));
  }
}
