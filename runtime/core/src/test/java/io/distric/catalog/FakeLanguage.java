package io.distric.catalog;

import io.distric.catalog.item.CatalogItem;
import io.distric.catalog.item.CatalogLanguage;
import io.distric.catalog.item.ItemKey;
import io.distric.catalog.item.ItemKind;
import io.distric.dsl.ast.Allow;
import io.distric.dsl.ast.Comments;
import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.match.Matcher;
import io.distric.dsl.match.Matches;
import io.distric.dsl.match.MessageView;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.Severity;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.source.Span;
import io.distric.dsl.task.TaskDescription;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A language for tests with one item on each line: {@code rule ID TITLE}, {@code workflow ID
 * TITLE}, and {@code run ID WORKFLOW} for a rule that starts a workflow. Anything else is an error.
 */
public final class FakeLanguage implements CatalogLanguage {

  final List<Long> compiled = new CopyOnWriteArrayList<>();
  final AtomicInteger readings = new AtomicInteger();
  volatile boolean compiles = true;

  /** Rules with this title become errors, as if a newer release had stricter checks. */
  volatile String refusedTitle = "-";

  volatile Predicate<FakeMatcher> mergeDue = _ -> false;
  volatile @Nullable Matcher basis;
  volatile UnaryOperator<Matcher> merging = matcher -> matcher;

  @Override
  public ReadResult read(SourceText source) {
    readings.incrementAndGet();
    List<Rule> rules = new ArrayList<>();
    List<Workflow> workflows = new ArrayList<>();
    List<Diagnostic> diagnostics = new ArrayList<>();
    int number = 0;
    for (String line : source.text().lines().toList()) {
      number++;
      Span span = new Span(number, 1, number, line.length() + 1);
      String[] words = (line + "   ").split(" ", 3);
      switch (words[0]) {
        case "rule" -> rules.add(rule(words[1], words[2].strip(), List.of(), span));
        case "run" ->
            rules.add(
                rule(
                    words[1],
                    "",
                    List.of(new Effect.Run(words[2].strip(), List.of(), Options.NONE, span)),
                    span));
        case "workflow" ->
            workflows.add(
                new Workflow(
                    words[1],
                    words[2].strip(),
                    List.of(),
                    List.of(),
                    Options.NONE,
                    List.of(),
                    Optional.empty(),
                    List.of(),
                    List.of(),
                    Optional.empty(),
                    Workflow.KeyOptions.NONE,
                    Optional.empty(),
                    List.of(),
                    Allow.ANYONE,
                    Optional.empty(),
                    List.of(),
                    Comments.NONE,
                    span));
        case "" -> {}
        default ->
            diagnostics.add(
                new Diagnostic(
                    "R101",
                    Severity.ERROR,
                    "'" + words[0] + "' is no word of the language",
                    source.name(),
                    span,
                    "",
                    "write rule"));
      }
    }
    return new ReadResult(Model.EMPTY.withRules(rules).withWorkflows(workflows), diagnostics);
  }

  private static Rule rule(String id, String title, List<Effect> effects, Span span) {
    return new Rule(
        id,
        title,
        Optional.empty(),
        0,
        true,
        false,
        List.of(),
        List.of(),
        Optional.empty(),
        List.of(),
        effects,
        span);
  }

  @Override
  public List<Diagnostic> check(
      Model model, Map<ItemKey, String> files, List<TaskDescription> tasks) {
    List<String> known = model.workflows().stream().map(Workflow::id).toList();
    List<Diagnostic> diagnostics = new ArrayList<>();
    for (Rule rule : model.rules()) {
      if (rule.title().equals(refusedTitle)) {
        String file = files.getOrDefault(new ItemKey(ItemKind.RULE, rule.id()), "catalog");
        diagnostics.add(
            new Diagnostic("R999", Severity.ERROR, "bad title", file, rule.span(), "", ""));
      }
      for (Effect effect : rule.effects()) {
        if (effect instanceof Effect.Run run && !known.contains(run.workflow())) {
          diagnostics.add(
              new Diagnostic(
                  "R301",
                  Severity.ERROR,
                  "there is no workflow '" + run.workflow() + "'",
                  files.getOrDefault(new ItemKey(ItemKind.RULE, rule.id()), "catalog"),
                  run.span(),
                  "",
                  ""));
        }
      }
    }
    return diagnostics;
  }

  @Override
  public List<Diagnostic> lint(Model model, List<Rule> changed, Map<ItemKey, String> files) {
    return List.of();
  }

  @Override
  public Map<ItemKey, String> print(Model model) {
    Map<ItemKey, String> printed = new LinkedHashMap<>();
    for (Rule rule : model.rules()) {
      String line =
          rule.effects().isEmpty()
              ? "rule %s %s".formatted(rule.id(), rule.title())
              : "run %s %s"
                  .formatted(rule.id(), ((Effect.Run) rule.effects().getFirst()).workflow());
      printed.put(new ItemKey(ItemKind.RULE, rule.id()), line);
    }
    for (Workflow workflow : model.workflows()) {
      printed.put(
          new ItemKey(ItemKind.WORKFLOW, workflow.id()),
          "workflow %s %s".formatted(workflow.id(), workflow.title()));
    }
    return printed;
  }

  @Override
  public CatalogLanguage at(boolean upgraded) {
    return this;
  }

  @Override
  public Matcher compile(Model model, long catalogVersion, Model from, Matcher matcher) {
    basis = matcher;
    FakeMatcher compiled = (FakeMatcher) compile(model, catalogVersion);
    return new FakeMatcher(catalogVersion, compiled.size, ((FakeMatcher) matcher).merged);
  }

  @Override
  public Matcher compile(Model model, long catalogVersion) {
    compiled.add(catalogVersion);
    if (!compiles) {
      throw new IllegalStateException("no room for classes");
    }
    return new FakeMatcher(catalogVersion, model.rules().size(), false);
  }

  @Override
  public boolean isMergeDue(Matcher matcher) {
    return mergeDue.test((FakeMatcher) matcher);
  }

  @Override
  public Matcher merge(Model model, Matcher matcher) {
    return merging.apply(matcher);
  }

  @Override
  public int layers(Matcher matcher) {
    return 0;
  }

  @Override
  public String join(Iterable<CatalogItem> items) {
    StringBuilder text = new StringBuilder();
    items.forEach(item -> text.append(item.content()).append('\n'));
    return text.toString();
  }

  /** A matcher that counts its rules and matches nothing. */
  record FakeMatcher(long catalogVersion, int size, boolean merged) implements Matcher {
    @Override
    public MessageView newView() {
      throw new UnsupportedOperationException("matches nothing");
    }

    @Override
    public Matches newMatches() {
      throw new UnsupportedOperationException("matches nothing");
    }

    @Override
    public void match(MessageView message, Matches matches) {
      throw new UnsupportedOperationException("matches nothing");
    }
  }
}
