package io.distric.catalog.change.running;

import io.distric.catalog.item.ItemKind;
import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.RulesById;
import io.distric.dsl.ast.StartOptions;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.TaskConnection;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.workflow.flow.WorkflowCalls;
import io.distric.dsl.expand.EndpointSettings;
import io.distric.dsl.expand.ExpressionRewriter;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.workflow.state.views.OpenVersion;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the signals and cancellations that reach a version of a workflow before a change, and not
 * after it. A rule that the change only turns off still counts. Confined to one thread.
 */
final class LostSignals {

  private final Comparison change;
  private final RulesById oldRules;
  private final RulesById newRules;
  private final Set<String> lostRoles;
  private final boolean editsSenders;

  /** The senders by their workflows. Null until they are needed, because all rules are read. */
  private @Nullable Senders senders;

  private record Senders(Map<String, List<Sender>> before, Map<String, List<Sender>> after) {}

  LostSignals(Comparison change) {
    this.change = change;
    this.oldRules = RulesById.of(change.before().rules());
    this.newRules = RulesById.of(change.after().rules());
    this.lostRoles = roles(change.before());
    lostRoles.removeAll(roles(change.after()));
    this.editsSenders =
        change.replaces(ItemKind.SCHEMA)
            || change.edited(ItemKind.RULE).anyMatch(id -> hasSenders(oldRules.find(id)));
  }

  private static Set<String> roles(Model model) {
    Set<String> roles = new HashSet<>();
    model.endpoints().forEach(endpoint -> roles.addAll(EndpointSettings.roles(endpoint)));
    return roles;
  }

  private static boolean hasSenders(@Nullable Rule rule) {
    return rule != null && !Sender.of(rule).isEmpty();
  }

  boolean arePossible() {
    return editsSenders || !lostRoles.isEmpty();
  }

  Stream<Loss> of(OpenVersion open) {
    if (!arePossible()) {
      return Stream.empty();
    }
    List<Loss> losses = new ArrayList<>();
    for (Workflow workflow : open.all()) {
      lost(open, List.of(workflow), Sender.CANCEL).ifPresent(losses::add);
      // A signal also reaches the waits in the child workflows of its receiver.
      List<Workflow> receivers =
          open.all().stream().filter(it -> isOrContains(it, workflow, open)).toList();
      for (Step step : workflow.allSteps()) {
        if (step instanceof Step.Wait wait) {
          wait.signals().forEach(name -> losses.addAll(of(open, receivers, workflow, wait, name)));
        }
      }
    }
    return losses.stream();
  }

  private static boolean isOrContains(Workflow outer, Workflow inner, OpenVersion open) {
    return outer.id().equals(inner.id())
        || WorkflowCalls.reachable(outer, open::find).contains(inner.id());
  }

  private List<Loss> of(
      OpenVersion open, List<Workflow> receivers, Workflow owner, Step.Wait wait, String name) {
    List<Sender> before = to(receivers, name, senders().before);
    if (before.isEmpty()) {
      return List.of();
    }
    Optional<Loss> whole = lost(open, receivers, name);
    if (whole.isPresent()) {
      return List.of(whole.get());
    }
    List<Loss> losses = new ArrayList<>();
    Payloads payloads = new Payloads(change, owner, wait, before);
    for (Sender sender : to(receivers, name, senders().after)) {
      if (finds(sender, before, open)) {
        losses.addAll(payloads.lostBy(sender));
      }
    }
    lostRole(wait.answer().roles(), name).ifPresent(losses::add);
    for (Workflow receiver : receivers) {
      receiver.allow().signal().flatMap(roles -> lostRole(roles, name)).ifPresent(losses::add);
    }
    return losses;
  }

  private Optional<Loss> lost(OpenVersion open, List<Workflow> receivers, String name) {
    List<Sender> before = to(receivers, name, senders().before);
    List<Sender> after = to(receivers, name, senders().after);
    if (before.isEmpty() || after.stream().anyMatch(it -> finds(it, before, open))) {
      return Optional.empty();
    }
    Sender old = before.getFirst();
    String action =
        name.equals(Sender.CANCEL)
            ? "'cancel %s'".formatted(old.workflow())
            : "'signal %s.%s'".formatted(old.workflow(), name);
    String remedy = "keep the old %s of rule '%s'".formatted(action, old.rule().id());
    if (after.isEmpty()) {
      String does = name.equals(Sender.CANCEL) ? "cancels them" : "sends the signal '" + name + "'";
      return Optional.of(new Loss("no rule " + does, remedy));
    }
    Sender next = after.getFirst();
    return Optional.of(
        new Loss(
            "%s of rule '%s' selects by %s that they do not have"
                .formatted(action, next.rule().id(), next.key().isPresent() ? "a key" : "labels"),
            remedy));
  }

  private Optional<Loss> lostRole(List<String> accepted, String name) {
    if (accepted.stream().anyMatch(roles(change.after())::contains)) {
      return Optional.empty();
    }
    return accepted.stream()
        .filter(lostRoles::contains)
        .findFirst()
        .map(
            role ->
                new Loss(
                    "no endpoint has the role '%s', which the signal '%s' needs"
                        .formatted(role, name),
                    "keep this role"));
  }

  /** A new selection finds old instances if they have got their key or labels in the same way. */
  private boolean finds(Sender sender, List<Sender> earlier, OpenVersion open) {
    if (earlier.stream().anyMatch(sender::selectsLike)) {
      return true;
    }
    Workflow old = open.find(sender.workflow()).orElseThrow();
    Workflow newest = change.newest(old.id()).orElse(old);
    if (sender.key().isPresent()) {
      Set<String> had = atStarts(change.before(), old, old.key(), true);
      Set<String> has = atStarts(change.after(), newest, newest.key(), true);
      // If the catalog gives no keys, they can come from the requests that start the instances.
      return had.equals(has) || has.stream().anyMatch(had::contains);
    }
    return sender.labels().stream().allMatch(label -> hasSameLabel(old, newest, label.key()));
  }

  private boolean hasSameLabel(Workflow old, Workflow newest, String name) {
    Optional<Expr> had = TaskConnection.find(old.labels(), name);
    Optional<Expr> has = TaskConnection.find(newest.labels(), name).or(() -> had);
    return had.isPresent()
        && atStarts(change.after(), newest, has, false).stream()
            .anyMatch(atStarts(change.before(), old, had, false)::contains);
  }

  /**
   * Returns the expression of a key or label with the input of each rule that starts the workflow,
   * or else as it is written. So the new name of an input makes no difference.
   */
  private static Set<String> atStarts(
      Model model, Workflow workflow, Optional<Expr> declared, boolean isKey) {
    Set<String> texts = new HashSet<>();
    for (Rule rule : model.rules()) {
      for (Effect effect : rule.effects()) {
        Optional<Expr> value = Optional.empty();
        if (effect instanceof Effect.Run run && run.workflow().equals(workflow.id())) {
          value =
              run.options()
                  .find(StartOptions.KEY)
                  .filter(_ -> isKey)
                  .or(() -> declared.map(it -> withInput(it, run.params())));
        } else if (effect instanceof Effect.StartingSignal(var signal, var input)
            && signal.workflow().equals(workflow.id())) {
          value = isKey ? signal.key() : declared.map(it -> withInput(it, input));
        }
        value.map(ExpressionPrinter::print).ifPresent(texts::add);
      }
    }
    if (texts.isEmpty()) {
      declared.map(ExpressionPrinter::print).ifPresent(texts::add);
    }
    return texts;
  }

  private static Expr withInput(Expr expr, List<Expr.Entry> input) {
    if (expr instanceof Expr.Path path
        && path.head().equals("input")
        && path.segments().size() == 2
        && path.segments().getLast() instanceof Expr.Segment.Name(String name)) {
      return TaskConnection.find(input, name).orElse(expr);
    }
    return ExpressionRewriter.parts(expr, part -> withInput(part, input));
  }

  private static List<Sender> to(
      List<Workflow> receivers, String name, Map<String, List<Sender>> all) {
    return receivers.stream()
        .flatMap(receiver -> all.getOrDefault(receiver.id(), List.of()).stream())
        .filter(sender -> sender.name().equals(name))
        .toList();
  }

  private Senders senders() {
    if (senders == null) {
      senders =
          new Senders(byWorkflow(inUse(oldRules, newRules)), byWorkflow(inUse(newRules, oldRules)));
    }
    return senders;
  }

  /** Leaves out the rules that act neither before nor after the change. */
  private static Stream<Rule> inUse(RulesById rules, RulesById others) {
    return rules.stream().filter(rule -> acts(rule) || acts(others.find(rule.id())));
  }

  private static boolean acts(@Nullable Rule rule) {
    return rule != null && rule.enabled() && !rule.shadow();
  }

  private static Map<String, List<Sender>> byWorkflow(Stream<Rule> rules) {
    return rules
        .flatMap(rule -> Sender.of(rule).stream())
        .collect(Collectors.groupingBy(Sender::workflow));
  }
}
