package io.distric.verticle.cli.client;

import io.distric.access.VisibleText;
import io.distric.client.Client;
import io.distric.client.Cluster;
import io.distric.client.DeadLetters;
import io.distric.client.DistricException;
import io.distric.client.ProblemException;
import io.distric.client.model.DeadLetter;
import io.distric.dsl.task.UnclearAnswers;
import io.distric.verticle.cli.session.AnswerJson;
import io.distric.verticle.cli.session.ItemList;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Terminal;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Prints what an instance or one of its tasks waits for, its faults and its attempts. */
record WhyReport(Terminal terminal, OutputOption output, Client client) {

  private static final String STEP = "task_definition_id";
  private static final String FAULTS = "condition_faults";
  private static final String INSTANCE = "workflow_instance_id";
  private static final String UNUSED = "unused_requests";
  private static final int UNUSED_MAX = 20;
  private static final Set<Integer> NOT_READABLE = Set.of(403, 404);

  /** Includes the tasks of loops and child workflows. */
  void printInstance(JsonObject instance) {
    NestedInstances nested = NestedInstances.of(instance, client);
    List<JsonObject> tasks = objects(instance, "tasks");
    tasks.addAll(nested.tasks("tasks"));
    List<JsonObject> past = objects(instance, "past_attempts");
    past.addAll(nested.tasks("past_attempts"));
    List<JsonObject> unused = unusedRequests(instance);
    if (!unused.isEmpty()) {
      instance.put(UNUSED, new JsonArray(unused));
    }
    print(instance, instance, tasks, past, faults(instance, nested));
    if (!output.json() && !nested.instances().isEmpty()) {
      terminal.print("");
      new ItemList("path", "status", "workflow_instance_id")
          .print(terminal, output, new JsonArray(nested.instances()));
    }
    nested.incomplete().forEach(command -> terminal.err().println("for more, run " + command));
  }

  /** Returns the newest dead letters that an ended instance has left, or that missed its key. */
  private List<JsonObject> unusedRequests(JsonObject instance) {
    if (instance.getValue("completed_at") == null) {
      return List.of();
    }
    String key = instance.getString("business_key");
    var ofWorkflow = new DeadLetters.Filter(instance.getString("workflow_id"), null, null);
    var own = requests(DeadLetters.Filter.ALL.where(INSTANCE, instance.getString(INSTANCE)));
    List<DeadLetter.Request> ofKey =
        key == null ? List.of() : requests(ofWorkflow.businessKey(key));
    return Stream.concat(own.stream(), ofKey.stream().filter(it -> it.instanceId().isEmpty()))
        .map(AnswerJson::of)
        .toList();
  }

  private List<DeadLetter.Request> requests(DeadLetters.Filter filter) {
    try {
      return client.deadLetters().requests(filter).pageSize(UNUSED_MAX).page().items();
    } catch (ProblemException refused) {
      // A client can read its own instance, but no dead letters. An older node has none.
      if (NOT_READABLE.contains(refused.status())) {
        return List.of();
      }
      throw refused;
    }
  }

  private void printUnused(JsonObject instance) {
    for (JsonObject request : objects(instance, UNUSED)) {
      String name = request.containsKey("signal") ? " '" + request.getString("signal") + "'" : "";
      terminal.print(
          VisibleText.of(
              "the %s%s was not used: %s; see 'distric dead-letter show %s'"
                  .formatted(
                      request.getString("kind"),
                      name,
                      request.getJsonObject("error").getString("message"),
                      request.getString("id"))));
    }
  }

  /** An instance has the faults of the elements and rounds that have ended, without their paths. */
  private static List<JsonObject> faults(JsonObject instance, NestedInstances nested) {
    List<JsonObject> faults = objects(instance, FAULTS);
    Set<JsonObject> known = new HashSet<>(faults);
    for (JsonObject inner : nested.instances()) {
      for (JsonObject fault : objects(inner, FAULTS)) {
        if (known.add(fault)) {
          faults.add(fault.copy().put(STEP, inner.getString("path") + "/" + fault.getString(STEP)));
        }
      }
    }
    return faults;
  }

  void printTask(JsonObject task) {
    JsonObject instance =
        AnswerJson.of(client.instance(task.getString("workflow_instance_id")).get());
    List<JsonObject> past = objects(instance, "past_attempts");
    past.removeIf(attempt -> !task.getString(STEP).equals(attempt.getString(STEP)));
    List<JsonObject> faults = objects(instance, FAULTS);
    faults.removeIf(fault -> !task.getString(STEP).equals(fault.getString(STEP)));
    print(task, instance, List.of(task.copy()), past, faults);
  }

  private void print(
      JsonObject item,
      JsonObject instance,
      List<JsonObject> tasks,
      List<JsonObject> past,
      List<JsonObject> faults) {
    JsonArray attempts =
        new JsonArray(
            Stream.concat(past.stream(), tasks.stream())
                .filter(it -> it.getInteger("attempt") > 0)
                .sorted(Comparator.comparing(it -> String.valueOf(it.getString("started_at"))))
                .toList());
    Optional<String> late =
        instance.getValue("completed_at") == null ? lateTimers() : Optional.empty();
    if (output.json()) {
      late.ifPresent(text -> item.put("clock_notice", text));
      if (!faults.isEmpty()) {
        item.put(FAULTS, new JsonArray(faults));
      }
      terminal.print(VisibleText.of(item.put("attempts", attempts).encode()));
      return;
    }
    JsonObject error = instance.getJsonObject("error");
    terminal.print(
        "the instance is "
            + instance.getString("status")
            + (error == null ? "" : ": " + error.getString("cause", error.getString("message"))));
    if (error != null && error.containsKey("note")) {
      terminal.print(error.getString("note"));
    }
    if (instance.getValue("end_reason") instanceof JsonObject reason) {
      terminal.print("the reason of its end is " + endReason(reason));
    }
    printTroubles(terminal, instance);
    if (instance.containsKey("paused")) {
      terminal.print("it waits for " + instance.getString("waiting_for"));
    }
    printWaiting(terminal, withoutLaterSteps(new JsonArray(tasks), item));
    printNestedWaits(terminal, item);
    printWaitingSignals(terminal, instance);
    printUnused(instance);
    late.ifPresent(terminal::print);
    tasks.forEach(task -> printUnclear(instance, task, past));
    for (JsonObject fault : faults) {
      terminal.print(
          "in the condition of '%s', %s"
              .formatted(fault.getString(STEP), fault.getString("message")));
    }
    printRepairs(instance);
    terminal.print("");
    new ItemList(STEP, "attempt", "assigned_worker", "started_at", "completed_at", "error")
        .print(terminal, output, attempts);
  }

  /** Names only the repairs that work in the present state of an instance. */
  private void printRepairs(JsonObject instance) {
    JsonObject reason = instance.getJsonObject("reason", new JsonObject());
    JsonObject error = instance.getJsonObject("error");
    boolean undoFailed = "undo_failed".equals(reason.getString("kind"));
    if (instance.getValue("completed_at") == null) {
      if (undoFailed) {
        terminal.print(
            "compensating".equals(instance.getString("status"))
                ? "an undo has failed, and the others go on; wait until the instance has failed,"
                    + " because only then can you retry or skip that undo"
                : "an undo has failed, and the instance goes on; unless it fails, nothing repeats"
                    + " that undo, so do it by hand");
      }
    } else if (reason.getBoolean("needs_attention", false)
        && !instance.containsKey("parent_instance_id")) {
      if (undoFailed) {
        terminal.print(
            "repeat the failed undo with 'distric instance retry', or undo its task by hand and"
                + " add --skip with the name of the undo");
      } else if (error != null && error.containsKey("advice")) {
        terminal.print(error.getString("advice"));
      }
    }
  }

  private void printUnclear(JsonObject instance, JsonObject task, List<JsonObject> past) {
    if (task.getValue("assigned_worker") == null || task.getValue("result") != null) {
      return;
    }
    String step = task.getString(STEP);
    String type = task.getString("task_type", "");
    Stream.concat(Stream.of(task), past.stream().filter(it -> step.equals(it.getString(STEP))))
        .flatMap(it -> Stream.ofNullable(it.getJsonObject("error")))
        .map(it -> it.getValue("status") instanceof Number status ? status.intValue() : 0)
        .filter(status -> UnclearAnswers.isUnclear(type, status))
        .findFirst()
        .ifPresent(
            status ->
                terminal.print(
                    "task '%s' got status %s, so it may have had its effect; %s"
                        .formatted(step, status, advice(instance, step))));
  }

  private static String advice(JsonObject instance, String step) {
    return Stream.ofNullable(instance.getJsonObject("standing_effects"))
        .flatMap(it -> objects(it, "listed").stream())
        .filter(it -> step.equals(it.getString("step")))
        .findFirst()
        .map(
            it ->
                it.getValue("undo") == null
                    ? "it has no undo, so check this"
                    : "its undo has not completed")
        .orElse("check this, unless it only reads or was undone");
  }

  /** The report also works without a leader. */
  private Optional<String> lateTimers() {
    try {
      Cluster.EngineTime clock = client.cluster().clock();
      return clock.notice().map(notice -> notice + "; " + clock.advice().orElse(""));
    } catch (DistricException unknown) {
      return Optional.empty();
    }
  }

  static String endReason(JsonObject reason) {
    return ItemList.endReason(reason) + (reason.getBoolean("accident") ? ", an accident" : "");
  }

  static void printTroubles(Terminal terminal, JsonObject instance) {
    for (JsonObject trouble : objects(instance, "troubles")) {
      String step = trouble.getString("step");
      terminal.print(
          VisibleText.of(
              "trouble (%s)%s: %s"
                  .formatted(
                      trouble.getString("kind"),
                      step.isEmpty() ? "" : " at '" + step + "'",
                      trouble.getString("text"))));
    }
  }

  /** Leaves out the steps that only wait for the steps before them. */
  static JsonArray withoutLaterSteps(JsonArray tasks, JsonObject instance) {
    JsonArray later = instance.getJsonArray("later_steps", new JsonArray());
    return new JsonArray(
        tasks.stream().filter(it -> !later.contains(((JsonObject) it).getString(STEP))).toList());
  }

  static void printWaiting(Terminal terminal, JsonArray tasks) {
    for (Object each : tasks) {
      JsonObject task = (JsonObject) each;
      String event = task.getString("waiting_for");
      if (event != null) {
        terminal.print("task '%s' waits for %s".formatted(task.getString(STEP), event));
      }
    }
  }

  /** Prints the signals that an instance holds, and that no step has taken. */
  static void printWaitingSignals(Terminal terminal, JsonObject instance) {
    List<JsonObject> signals = objects(instance, "waiting_signals");
    for (JsonObject signal : signals) {
      String payload =
          signal.containsKey("payload") ? ": " + Json.encode(signal.getValue("payload")) : "";
      terminal.print(
          VisibleText.of(
              "no step has taken the signal '%s' from '%s'%s"
                  .formatted(signal.getString("name"), signal.getString("sender"), payload)));
    }
    int more = instance.getInteger("waiting_signal_count", 0) - signals.size();
    if (more > 0) {
      terminal.print("further signals that wait: " + more);
    }
  }

  /** Prints the waits in the loops, blocks and children of an instance. */
  static void printNestedWaits(Terminal terminal, JsonObject instance) {
    JsonObject waits = instance.getJsonObject("nested_waits", new JsonObject());
    for (JsonObject wait : objects(waits, "listed")) {
      String path = wait.getString("step").replace('.', '/');
      terminal.print("task '%s' waits for %s".formatted(path, wait.getString("waiting_for")));
    }
    if (waits.getInteger("more", 0) > 0) {
      terminal.print("further waits in loops and children: " + waits.getInteger("more"));
    }
  }

  private static List<JsonObject> objects(JsonObject instance, String field) {
    List<JsonObject> objects = new ArrayList<>();
    instance.getJsonArray(field, new JsonArray()).forEach(each -> objects.add((JsonObject) each));
    return objects;
  }
}
