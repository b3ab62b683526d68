package io.distric.workflow.ledger;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Writes one version of random workflows. Each task sends its {@link Place} as {@code at}, and its
 * values as {@code v}. Its undo sends the same expressions.
 */
final class CatalogText {

  private final StringBuilder text = new StringBuilder();
  private final int version;
  private final int rounds;

  /** Whether the current workflow has {@code steps}. */
  private boolean ordered;

  private CatalogText(int version, int rounds) {
    this.rounds = rounds;
    this.version = version;
  }

  static String of(Collection<Step> all, int version, int fee, int rounds) {
    CatalogText writer = new CatalogText(version, rounds);
    writer.line("", "const FEE = " + fee);
    all.stream().filter(it -> it.kind == Step.Kind.WORKFLOW).forEach(writer::workflow);
    all.stream()
        .filter(it -> it.kind == Step.Kind.DETACHED)
        .forEach(it -> writer.line("", "workflow " + it.id + " { key input.at  wait life: 5m }"));
    return writer.text.toString();
  }

  private void workflow(Step workflow) {
    line("", "workflow " + workflow.id + " {");
    ordered = workflow.ordered;
    if (ordered) {
      line("  ", "steps {");
      steps(workflow.steps, "    ", "${input.at}");
      line("  ", "}");
    } else {
      steps(workflow.steps, "  ", "${input.at}");
    }
    boolean compensates = version >= workflow.compensatesSince;
    if (compensates || !workflow.onFailure.isEmpty()) {
      line("  ", compensates ? "on failure { compensate" : "on failure {");
      steps(workflow.onFailure, "    ", "${input.at}");
      line("  ", "}");
    }
    line("", "}");
  }

  private void steps(List<Step> steps, String indent, String outer) {
    if (!ordered) {
      each(steps, indent, outer);
      return;
    }
    for (List<Step> stage :
        steps.stream()
            .collect(Collectors.groupingBy(it -> it.stage, TreeMap::new, Collectors.toList()))
            .values()) {
      if (stage.getFirst().afterCommit) {
        line(indent, "commit");
      }
      stage(stage, indent, outer);
    }
  }

  /** All conditions are true. From version to version, they come, change and go. */
  private void stage(List<Step> stage, String indent, String outer) {
    long steps = stage.stream().filter(it -> version >= it.existsSince).count();
    int limit = Math.floorMod(stage.getFirst().id.hashCode() + version, 3);
    List<String> blocks = new ArrayList<>();
    if (steps > 0 && limit > 0) {
      blocks.add("if FEE > " + limit);
    }
    if (steps > 1) {
      blocks.add("parallel");
    }
    blocks.forEach(head -> line(indent, head + " {"));
    each(stage, blocks.isEmpty() ? indent : indent + "  ", outer);
    blocks.forEach(_ -> line(indent, "}"));
  }

  private void each(List<Step> steps, String indent, String outer) {
    for (Step step : steps) {
      if (version >= step.existsSince) {
        step(step, indent, outer + "/" + step.id);
      }
    }
  }

  private void step(Step step, String indent, String at) {
    String id = step.id;
    String optional = step.optional ? ", optional: true" : "";
    switch (step.kind) {
      case EFFECT, LOOKUP, PROBE -> task(step, indent, at);
      case FINISH -> {
        String test =
            step.source == null ? "" : " if (" + step.source.id + ".result.n ?? 0) % 2 == 1";
        String end = "finish %s: { by: \"%s\" }%s".formatted(id, id, after(step));
        line(indent, ordered && !test.isEmpty() ? test.strip() + " { " + end + " }" : end + test);
      }
      case DETACHED -> {
        String head = "workflow %s: %s { %s }".formatted(id, id, fields(step, at));
        line(indent, head + after(step) + " with { detached: true }");
      }
      case FOREACH -> {
        String list = step.source == null ? "" : step.source.id + ".result.list ?? ";
        String head = "foreach %s: item_%s in %s[\"a\", \"b\"]".formatted(id, id, list);
        String options = "parallel: " + step.count + optional;
        int failures = step.keepGoing.isEmpty() ? 0 : step.keepGoing.get(version - 1);
        options += failures == 0 ? "" : ", keep_going: " + failures;
        nested(step, indent, head, options, at + ":${item_" + id + "}");
      }
      case REPEAT -> {
        String until =
            step.source == null
                ? id + ".round == " + rounds
                : "(" + step.source.id + ".result.n ?? 1) == 1";
        String head = "repeat " + id + ": until " + until;
        String options = "every: 1s, max: " + (step.source == null ? rounds : 2) + optional;
        nested(step, indent, head, options, at + ":${" + id + ".round}");
      }
      case BLOCK -> {
        String options = "timeout: 10m, optional: true, undo_on: [\"paid\"]";
        options += step.endsWithSteps ? ", ends_with_steps: true" : "";
        nested(step, indent, "wait " + id + ": signal(\"paid\", \"closed\")", options, at);
      }
      case WORKFLOW -> {
        String head = "workflow %s: %s { %s }".formatted(id, id, fields(step, at));
        line(indent, head + after(step) + (step.optional ? " with { optional: true }" : ""));
      }
    }
  }

  private void nested(Step step, String indent, String head, String options, String at) {
    String open = step.kind == Step.Kind.BLOCK ? " while {" : " {";
    line(indent, head + after(step) + " with { " + options + " }" + open);
    steps(step.steps, indent + "  ", at);
    line(indent, "}");
  }

  private void task(Step task, String indent, String at) {
    String form = version >= task.otherBodySince ? "new" : "";
    String body = fields(task, at) + (form.isEmpty() ? "" : ", form: \"new\"");
    body += task.readsClock ? ", clock: clock()" : "";
    // Without a retry of its own, a task in steps gets the automatic one.
    String attempts =
        ordered && task.count > 1 ? "priority: 5" : "retry: { attempts: " + task.count + " }";
    attempts = task.fallback == null ? attempts : "retry: { attempts: 3 }";
    String options = attempts + (task.optional ? ", optional: true" : "");
    if (task.ownKey) {
      options += ", idempotency_key: \"" + Request.ownKey(at, task.values, form) + "\"";
    }
    String line = "task %s: %s { %s }%s with { %s }";
    line(indent, line.formatted(task.id, Request.MAKE, body, after(task), options));
    if (version >= task.undoSince) {
      String undo = fields(task, at);
      undo += task.undoReadsResult ? ", id: \"${" + task.id + ".result.id ?? 0}\"" : "";
      undo += version >= task.otherUndoSince ? ", form: \"new ${input.v}\"" : "";
      String inner = line.formatted(task.undoId(), Request.UNDO, undo, "", attempts);
      line(indent, "  undo { " + inner + " }");
    }
    if (task.fallback != null && version >= task.handledSince) {
      line(indent, "on refusal {");
      task(
          task.fallback,
          indent + "  ",
          at.substring(0, at.lastIndexOf('/') + 1) + task.fallback.id);
      String end = "fail %s: \"%s\"".formatted(task.failId(), Fallbacks.DECLINED);
      line(indent + "  ", task.givesUp ? end : "continue");
      line(indent, "}");
    }
  }

  private static String fields(Step step, String at) {
    return "at: \"" + at + "\", v: \"" + step.values + "\"";
  }

  private String after(Step step) {
    Set<String> ids = new LinkedHashSet<>();
    addPredecessors(step, ids);
    return ids.isEmpty() || ordered ? "" : " after " + String.join(", ", ids);
  }

  /** Replaces steps of later versions by their predecessors, so that the order stays the same. */
  private void addPredecessors(Step step, Set<String> ids) {
    for (Step before : step.after) {
      if (version >= before.existsSince) {
        ids.add(before.id);
      } else {
        addPredecessors(before, ids);
      }
    }
  }

  private void line(String indent, String line) {
    text.append(indent).append(line).append('\n');
  }
}
