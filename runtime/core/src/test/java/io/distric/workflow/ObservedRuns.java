package io.distric.workflow;

import io.distric.api.InstanceRecord;
import io.distric.api.InstanceRecord.TaskRecord;
import io.distric.api.Status;
import io.distric.command.ChildWorkflows;
import io.distric.command.Command;
import io.distric.command.FieldChanges;
import io.distric.command.TaggedFields;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.protocol.Assignment;
import io.distric.workflow.outcome.Applied;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.state.instance.InstanceIds;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Pattern;

/** Runs a workflow in the engine with random inputs, results, signals and time-outs. */
final class ObservedRuns {

  private static final int MOVES_MAX = 40;
  private static final String REFUSAL = "broken";
  private static final Pattern CHOICE = Pattern.compile("<([^<>]*)>");
  private static final String MESSAGE =
      "{'bank':{'url':'http://bank.example'},'user_id':'u','amount_eur':1}";

  /** Has each field that an example reads. One of the texts in angle brackets is taken. */
  private static final String RESULT =
      """
      {<|'value':0,|'value':1,|'value':{'verdict':'accept','rate':1},|'value':{'verdict':'accept','rate':1},>
       'ok':<true|false|null>,'found':<true|false>,'json':{'used':<10|95>},'shelf':1,
       'workers':<[]|[{'labels':{'host':'h'}}]>,'absent':[],
       'body':{'id':1,'score':1,'verdict':'<block|pass>','payments':1,'tier':1,'instalment':10,
         'calls':<0|1>,'has_more':<true|false>,'done':<true|false>,'data':[{'id':1,'customer':'c'}]}}
      """;

  private final EngineRig rig = new EngineRig();
  private final Workflow workflow;
  private final SplittableRandom random;
  private final Map<String, Step> steps = new HashMap<>();
  private final List<Assignment> running = new ArrayList<>();
  private final List<Step.Wait> answered = new ArrayList<>();
  private final Set<UUID> receivers = new TreeSet<>();
  private final Set<UUID> assigned = new HashSet<>();
  private final Map<UUID, InstanceRecord> ended = new LinkedHashMap<>();

  /** A step that ran, and the outcomes in its instance and in those around it, in words. */
  record Run(String step, Set<String> outcomes) {}

  ObservedRuns(Workflow workflow, List<Workflow> catalog, SplittableRandom random) {
    this.workflow = workflow;
    this.random = random;
    rig.diskLanguage = null;
    catalog.forEach(it -> rig.workflows.put(it.id(), it));
    workflow.allSteps().forEach(it -> steps.put(it.id(), it));
  }

  /** Runs one instance, and cancels it if it takes long. */
  List<Run> next() {
    ended.clear();
    running.clear();
    receivers.clear();
    answered.clear();
    for (Step step : workflow.allSteps()) {
      // Without signals, a block gets to its end.
      if (step instanceof Step.Wait wait
          && !wait.signals().isEmpty()
          && (wait.block().isEmpty() || random.nextBoolean())) {
        answered.add(wait);
      }
    }
    UUID root = start();
    for (int i = 0; i < MOVES_MAX && !ended.containsKey(root); i++) {
      int move = random.nextInt(10);
      if (!running.isEmpty() && move < 8) {
        answer(running.remove(random.nextInt(running.size())));
      } else if (move % 3 == 0 || !signal()) {
        note(rig.advance(running.isEmpty() ? 3_600_000L << random.nextInt(11) : 2_000));
      }
    }
    EngineRig.open(rig.engine)
        .forEach(it -> note(rig.apply(new Command.CancelInstance(it.id(), "enough"))));
    List<Run> runs = new ArrayList<>();
    List<InstanceRecord> parts = ended.values().stream().filter(it -> isPartOf(it, root)).toList();
    for (InstanceRecord part : parts) {
      Set<String> outcomes = new TreeSet<>();
      parts.stream()
          .filter(it -> pathOf(part).startsWith(pathOf(it)))
          .forEach(it -> addOutcomes(it, outcomes));
      part.tasks().stream()
          .filter(this::hasRun)
          .forEach(it -> runs.add(new Run(idOf(it.step()), outcomes)));
    }
    return runs;
  }

  private UUID start() {
    Map<String, Long> children = new TreeMap<>();
    rig.workflows.keySet().forEach(id -> children.put(id, 1L));
    TaggedFields fields =
        TaggedFields.NONE.with(
            TaggedFields.Field.CHILD_WORKFLOWS, ChildWorkflows.of(children).toText());
    String input =
        workflow.inputs().isEmpty()
            ? "'threshold':1,'channel':'c','text':'t','iban':'i','amount':1,'subject':'s','reason':'r','payment':1"
            : String.join(",", fields(workflow.inputs()));
    Command.Run run =
        new Command.Run("rule", workflow.id(), 1, json("{" + input + "}"), Options.NONE, fields);
    Applied applied =
        rig.apply(
            new Command.AcceptMessage(
                "client",
                "m" + rig.log.size(),
                0,
                null,
                null,
                rig.now,
                1,
                List.of("rule"),
                json(MESSAGE),
                FieldChanges.NONE,
                List.of(run),
                List.of(),
                TaggedFields.NONE));
    note(applied);
    return EngineRig.instance(applied);
  }

  private List<String> fields(List<Schema.Field> declared) {
    return declared.stream()
        .filter(it -> !it.optional() || random.nextInt(3) > 0)
        .map(
            it ->
                "'"
                    + it.name()
                    + "':"
                    + (it.optional() && random.nextInt(4) == 0 ? "null" : value(it.type())))
        .toList();
  }

  private String value(Schema.Type type) {
    return switch (type) {
      case Schema.Type.Scalar.INT, Schema.Type.Scalar.DECIMAL -> "<1|100000>";
      case Schema.Type.Scalar.BOOLEAN -> "<true|false>";
      case Schema.Type.Scalar.TIMESTAMP -> "'" + Instant.ofEpochMilli(rig.now) + "'";
      case Schema.Type.ListType(var element) -> "[" + value(element) + "]";
      case Schema.Type.ObjectType(var inner) -> "{" + String.join(",", fields(inner)) + "}";
      default -> "'t" + rig.log.size() + "'";
    };
  }

  private byte[] json(String template) {
    return TestWorld.json(
        CHOICE.matcher(template).replaceAll(it -> any(List.of(it.group(1).split("\\|", -1)))));
  }

  private void answer(Assignment task) {
    byte[] result = task.type().equals("core.echo") ? task.input() : json(RESULT);
    Step step = steps.get(idOf(task.step()));
    boolean optional = step != null && step.optional();
    note(
        random.nextInt(optional ? 2 : 12) == 0
            ? rig.fail(task, REFUSAL, false)
            : rig.complete(task, EngineRig.text(result)));
  }

  /** Tries random signals until a wait takes one. */
  private boolean signal() {
    EngineRig.open(rig.engine).forEach(it -> receivers.add(it.id()));
    receivers.removeAll(ended.keySet());
    List<Step.Wait> untried = new ArrayList<>(answered);
    while (!untried.isEmpty()) {
      Step.Wait wait = untried.remove(random.nextInt(untried.size()));
      if (List.copyOf(receivers).stream().anyMatch(it -> send(it, wait))) {
        return true;
      }
    }
    return false;
  }

  /** The payload has the name of its signal, which the record of a step lacks. */
  private boolean send(UUID receiver, Step.Wait wait) {
    String name = any(wait.signals());
    List<String> payload = new ArrayList<>(fields(wait.answer().payload()));
    payload.add("<|'value':0,|'value':1,>'via':'" + name + "'");
    List<String> roles = new ArrayList<>(wait.answer().roles());
    roles.addAll(List.of("billing", "portal"));
    byte[] body = json("{" + String.join(",", payload) + "}");
    String sender = "user" + rig.log.size();
    String step = wait.answer().isApproval() ? wait.id() : null;
    Applied applied =
        rig.apply(new Command.SendSignal(receiver, name, body, sender, null, null, roles).at(step));
    note(applied);
    return !(applied.outcomes().getFirst() instanceof Outcome.Rejection);
  }

  private void note(Applied applied) {
    applied.assignments().forEach(it -> assigned.add(it.task()));
    applied.assignments().forEach(it -> receivers.add(InstanceIds.instanceOf(it.task())));
    running.addAll(applied.assignments());
    running.removeIf(it -> applied.cancellations().contains(it.task()));
    applied.finished().forEach(it -> ended.put(it.id(), it));
  }

  private static String idOf(String path) {
    return path.substring(path.lastIndexOf('.') + 1);
  }

  private boolean hasRun(TaskRecord task) {
    return switch (steps.get(idOf(task.step()))) {
      case null -> false;
      case Step.Task _ -> assigned.contains(task.id());
      case Step.Fail fail ->
          task.error() != null
              && ExpressionPrinter.print(fail.code()).equals('"' + task.error().code() + '"');
      default -> task.status() == Status.COMPLETED;
    };
  }

  private static boolean isPartOf(InstanceRecord instance, UUID root) {
    InstanceRecord.Parent parent = instance.parent();
    return parent == null
        ? instance.id().equals(root)
        : parent.part() && parent.instance().equals(root);
  }

  private static String pathOf(InstanceRecord part) {
    InstanceRecord.Parent parent = part.parent();
    return parent == null ? "" : parent.step();
  }

  private void addOutcomes(InstanceRecord instance, Set<String> outcomes) {
    for (TaskRecord task : instance.tasks()) {
      Step step = steps.get(idOf(task.step()));
      if (step != null) {
        String result = task.result() == null ? "" : EngineRig.text(task.result());
        outcomes.add(step.id() + " " + outcome(step, task, result));
        if (task.error() != null && task.error().code().equals(REFUSAL)) {
          outcomes.add(step.id() + " is refused");
        }
        addField(step.id() + ".result.", "value", result, outcomes);
        if (step instanceof Step.Wait wait) {
          wait.answer()
              .payload()
              .forEach(it -> addField(step.id() + ".result.", it.name(), result, outcomes));
        }
      }
    }
    if (instance.parent() == null) {
      workflow
          .inputs()
          .forEach(it -> addField("input.", it.name(), EngineRig.text(instance.input()), outcomes));
    }
  }

  private static void addField(String prefix, String name, String json, Set<String> outcomes) {
    String key = '"' + name + "\":";
    outcomes.add(prefix + name + (json.contains(key) ? " is present" : " is missing"));
    for (String word : List.of("true", "false", "null")) {
      if (json.contains(key + word)) {
        outcomes.add(prefix + name + " is " + word);
      }
    }
  }

  private String outcome(Step step, TaskRecord task, String result) {
    if (step instanceof Step.Fail || step instanceof Step.Finish) {
      return hasRun(task) ? "ends the workflow" : "does not end the workflow";
    }
    return switch (task.status()) {
      case SKIPPED -> "is skipped";
      case FAILED -> step instanceof Step.Wait ? "times out" : "fails";
      case COMPLETED, COMPENSATED -> completion(step, result);
      default -> "is " + task.status().word();
    };
  }

  private static String completion(Step step, String result) {
    if (step instanceof Step.Wait wait && !wait.signals().isEmpty()) {
      return result.contains("via")
          ? result.replaceAll(".*\"via\":(\"\\w+\").*", "gets $1")
          : "ends with its steps";
    }
    return "completes";
  }

  private <T> T any(List<T> options) {
    return options.get(random.nextInt(options.size()));
  }
}
