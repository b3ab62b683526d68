package io.distric.verticle.catalog;

import io.distric.api.InputViolation;
import io.distric.api.Problem;
import io.distric.api.ProblemJson;
import io.distric.catalog.runs.MatchedSignals;
import io.distric.codec.JsonText;
import io.distric.command.Command;
import io.distric.command.KeyText;
import io.distric.command.TaggedFields;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.explain.Explainer;
import io.distric.dsl.explain.Explanation;
import io.distric.dsl.explain.ExplanationJson;
import io.distric.dsl.match.Matches;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import io.distric.workflow.StartPreview;
import io.distric.workflow.plan.DeclaredKey;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Writes the result of a trial as JSON. Used once. */
final class TrialJson {

  /**
   * Lists end early when the response has this size. Each matching rule can repeat the whole
   * message as the input of a workflow.
   */
  private static final int BYTES_MAX = 8 << 20;

  private static final int NEAR_MISSES_MAX = 20;
  private static final int WARNINGS_MAX = 1_000;

  private final MessageTrial trial;
  private final Matches matches;
  private final JsonText out = new JsonText(4096);
  private boolean truncated;

  TrialJson(MessageTrial trial) {
    this.trial = trial;
    this.matches = trial.matches();
  }

  /**
   * Returns the response.
   *
   * @param sent the message before the changes of the rules
   * @param all whether to explain all rules, instead of the matches and near misses
   */
  JsonText write(Value.Fields sent, boolean all) {
    out.object().name("catalog_version").number(trial.catalog().version());
    out.name("matched")
        .texts(IntStream.range(0, matches.size()).mapToObj(matches::ruleId).toList());
    out.name("shadows")
        .texts(IntStream.range(0, matches.shadows()).mapToObj(matches::shadowId).toList());
    refusal();
    byte[] reply = matches.reply();
    if (reply != null && trial.refusal() == null) {
      out.name("reply").raw(reply);
    }
    out.name("scores").raw(Json.write(new Value.Fields(new LinkedHashMap<>(matches.scores()))));
    byte[] payload = matches.payload();
    out.name("message").raw(payload);
    Value changed = Json.trusted(payload);
    List<List<String>> paths = matches.edits().stream().map(Matches.Edit::path).distinct().toList();
    list("changes", paths, path -> change(path, sent, changed));
    Set<String> workflows =
        trial.catalog().model().workflows().stream().map(Workflow::id).collect(Collectors.toSet());
    list("workflows", trial.runs(), run -> run(run, workflows.contains(run.workflow())));
    int emits = trial.refusal() == null ? matches.emits() : 0;
    list("events", IntStream.range(0, emits).mapToObj(matches::emit).toList(), this::event);
    List<Matches.Signal> signals = trial.refusal() == null ? matches.signals() : List.of();
    list(
        "signals",
        IntStream.range(0, signals.size()).boxed().toList(),
        i -> signal(signals.get(i), i));
    if (trial.refusal() == null && !matches.cancels().isEmpty()) {
      list("cancellations", matches.cancels(), this::cancel);
    }
    violations();
    List<Diagnostic> warnings = trial.warnings().stream().limit(WARNINGS_MAX).toList();
    truncated |= warnings.size() < trial.warnings().size();
    list("diagnostics", warnings, warning -> ProblemJson.write(out, warning));
    explanations(all ? trial.explanations() : brief(trial.explanations()));
    return out.name("truncated").bool(truncated).endObject();
  }

  private void refusal() {
    Problem refusal = trial.refusal();
    out.name("refusal");
    if (refusal == null) {
      out.nothing();
    } else {
      out.object().name("status").number(refusal.status()).name("code").text(refusal.code());
      out.name("detail").text(refusal.detail()).endObject();
    }
  }

  private <T> void list(String name, List<T> items, Consumer<T> write) {
    out.name(name).list();
    for (T item : items) {
      if (out.size() > BYTES_MAX) {
        truncated = true;
        break;
      }
      write.accept(item);
    }
    out.endList();
  }

  private void change(List<String> path, Value sent, Value changed) {
    out.object()
        .name("path")
        .text(path.stream().map(Json::pointerTo).collect(Collectors.joining()));
    find(sent, path).ifPresent(value -> out.name("before").raw(Json.write(value)));
    find(changed, path).ifPresent(value -> out.name("after").raw(Json.write(value)));
    out.endObject();
  }

  private static Optional<Value> find(Value message, List<String> path) {
    Value found = message;
    for (String name : path) {
      found = found instanceof Value.Fields object ? object.fields().get(name) : null;
    }
    return Optional.ofNullable(found);
  }

  private void run(Command.Run run, boolean exists) {
    out.object().name("rule_id").text(run.ruleId()).name("workflow_id").text(run.workflow());
    out.name("exists").bool(exists);
    out.optional("business_key", businessKey(run));
    String startsAt = run.fields().text(TaggedFields.Field.STARTS_AT);
    if (startsAt != null) {
      out.name("starts_at").time(Long.parseLong(startsAt));
    }
    out.name("input").raw(run.input()).endObject();
  }

  private @Nullable String businessKey(Command.Run run) {
    String given = run.fields().text(TaggedFields.Field.BUSINESS_KEY);
    if (given != null) {
      return given;
    }
    DeclaredKey.Start start = new DeclaredKey.Start(run.input(), matches.payload(), trial.now());
    return trial.catalog().model().workflows().stream()
        .filter(workflow -> workflow.id().equals(run.workflow()) && workflow.key().isPresent())
        .findFirst()
        .flatMap(it -> StartPreview.of(new WorkflowConstants(trial.catalog().model()).bind(it)))
        .map(preview -> preview.fields(start).text(TaggedFields.Field.BUSINESS_KEY))
        .orElse(null);
  }

  private void event(Matches.Emit emit) {
    out.object().name("rule_id").text(emit.ruleId()).name("topic").text(emit.topic());
    out.name("data").raw(emit.data()).endObject();
  }

  private void signal(Matches.Signal signal, int position) {
    out.object().name("rule_id").text(signal.ruleId()).name("workflow_id").text(signal.workflow());
    out.name("signal").text(signal.name()).name("business_key").text(KeyText.of(signal.key()));
    out.name("keep_millis").number(signal.keep().toMillis());
    MatchedSignals.labels(out, signal.labels());
    MatchedSignals.start(out, matches, position);
    out.name("payload").raw(signal.payload()).endObject();
  }

  private void cancel(Matches.Cancel cancel) {
    out.object().name("rule_id").text(cancel.ruleId()).name("workflow_id").text(cancel.workflow());
    out.name("business_key").text(KeyText.of(cancel.key()));
    MatchedSignals.labels(out, cancel.labels());
    out.endObject();
  }

  /** Lists the violations of the message, and then those of the inputs, as a receipt does. */
  private void violations() {
    List<Runnable> writers = new ArrayList<>();
    trial.violations().forEach(it -> writers.add(() -> violation(it.pointer(), it.reason(), null)));
    for (InputViolation it : trial.inputViolations()) {
      writers.add(() -> violation(it.pointer(), it.reason(), it.workflow()));
    }
    list("violations", writers, Runnable::run);
  }

  private void violation(String pointer, String reason, @Nullable String workflow) {
    out.object().name("pointer").text(pointer).name("reason").text(reason);
    out.optional("workflow_id", workflow);
    out.endObject();
  }

  private static List<Explanation> brief(List<Explanation> all) {
    Set<String> near =
        Explainer.nearMisses(all).stream()
            .limit(NEAR_MISSES_MAX)
            .map(Explanation::ruleId)
            .collect(Collectors.toSet());
    return all.stream().filter(rule -> rule.matched() || near.contains(rule.ruleId())).toList();
  }

  private void explanations(List<Explanation> wanted) {
    int count = 0;
    for (long size = out.size(); count < wanted.size() && size <= BYTES_MAX; count++) {
      size += ExplanationJson.text(List.of(wanted.get(count))).length();
    }
    truncated |= count < wanted.size();
    String text = ExplanationJson.text(wanted.subList(0, count));
    out.name("explain").raw(text.getBytes(StandardCharsets.UTF_8));
  }
}
