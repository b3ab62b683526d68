package io.distric.dsl.editor.names;

import io.distric.dsl.ast.Expectation;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Test;
import io.distric.dsl.editor.names.Name.Kind;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Finds the meanings of the words in a test. */
record StoryWords(FileWords words, NameGraph graph, PossibleSchemas schemas) {

  void read(Name name, Test test) {
    ExpressionWords constants = new ExpressionWords(words, name, Set.of());
    for (Test.Rows rows : test.rows()) {
      words.use(Kind.TABLE, rows.table());
      rows.rows().forEach(constants::read);
    }
    Set<Name> messages = new LinkedHashSet<>();
    Set<Name> last = Set.of();
    for (Test.Given given : test.givens()) {
      words.at(given.span());
      if (given.direct().isPresent()) {
        constants.assign(given.message(), direct(given.direct().get(), given.step(), constants));
      } else {
        last = message(given);
        messages.addAll(last);
        constants.assign(given.message(), last);
      }
    }
    ExpressionWords ofAny = new ExpressionWords(words, name, messages);
    ExpressionWords ofLast = new ExpressionWords(words, name, last);
    test.mocks().forEach(mock -> mock(mock, ofAny));
    test.expectations().forEach(it -> expect(it, it instanceof Expectation.Holds ? ofLast : ofAny));
  }

  private Set<Name> message(Test.Given given) {
    Set<Name> possible =
        new LinkedHashSet<>(
            given
                .schema()
                .map(schema -> Set.of(words.use(Kind.SCHEMA, schema)))
                .orElseGet(() -> schemas.of(given.message())));
    given
        .endpoint()
        .ifPresent(id -> possible.addAll(graph.values(words.use(Kind.ENDPOINT, id).parameters())));
    return possible;
  }

  /** Returns the values that the map of a request fills. */
  private Set<Name> direct(Test.Direct request, Optional<String> step, ExpressionWords scope) {
    return switch (request) {
      case Test.Direct.Start start -> Set.of(workflow(start.workflow()).input());
      case Test.Direct.Scheduled scheduled ->
          Set.of(words.use(Kind.SCHEDULE, scheduled.schedule()));
      case Test.Direct.Operation operation -> {
        operation.key().ifPresent(scope::read);
        yield Set.of(workflow(operation.workflow()));
      }
      case Test.Direct.Signal signal -> {
        signal.key().ifPresent(scope::read);
        step.map(id -> Name.of(Kind.WORKFLOW, signal.workflow()).part(Kind.STEP, id))
            .ifPresent(words::use);
        yield Set.of(words.use(workflow(signal.workflow()).part(Kind.SIGNAL, signal.name())));
      }
    };
  }

  private void mock(Test.Mock mock, ExpressionWords scope) {
    words.at(mock.span());
    Set<Name> results = new LinkedHashSet<>();
    if (!mock.secret()) {
      mocked(mock.task()).forEach(step -> results.addAll(graph.values(step.outcome())));
    }
    if (mock.answer() instanceof Test.Answer.Value(Expr value)) {
      scope.assign(value, results);
    }
    mock.takes().ifPresent(scope::read);
  }

  /** A mock names a step, a task type, a signal or a connection. Returns all that it answers. */
  private Set<Name> mocked(String text) {
    Set<Name> answered = new LinkedHashSet<>(graph.values(WorkflowWords.mocked(text)));
    Set<Name> meanings = new LinkedHashSet<>();
    answered.forEach(it -> meanings.add(it.kind() == Kind.SIGNAL ? it : Name.UNKNOWN));
    Name connection = Name.of(Kind.CONNECTION, text);
    if (graph.isDeclared(connection)) {
      meanings.add(connection);
    }
    words.add(text, meanings, Word.Role.USE);
    // For a step "tax: shop.tax" of the workflow "shop", the text can stay the name of the type.
    Optional<Name> step = step(text).filter(it -> !answered.contains(it));
    dotted(text, step, meanings);
    step.ifPresent(answered::add);
    return answered;
  }

  /** Finds the step for a text such as {@code order.ship}. */
  private Optional<Name> step(String text) {
    return IntStream.range(0, text.length())
        .filter(dot -> text.charAt(dot) == '.')
        .mapToObj(
            dot ->
                Name.of(Kind.WORKFLOW, text.substring(0, dot))
                    .part(Kind.STEP, text.substring(dot + 1)))
        .filter(graph::isDeclared)
        .findFirst();
  }

  /** Adds the words before and after the last dot. Without a dot, both are empty. */
  private void dotted(String text, Optional<Name> step, Set<Name> otherMeanings) {
    int dot = text.lastIndexOf('.');
    part(text.substring(0, Math.max(0, dot)), step.map(Name::owner), otherMeanings);
    part(dot < 0 ? "" : text.substring(dot + 1), step, otherMeanings);
  }

  private void part(String text, Optional<Name> name, Set<Name> otherMeanings) {
    Set<Name> meanings = new LinkedHashSet<>();
    if (name.isPresent()) {
      meanings.add(name.get());
      meanings.addAll(otherMeanings);
    }
    words.add(text, meanings, Word.Role.USE);
  }

  private void expect(Expectation expectation, ExpressionWords scope) {
    words.at(expectation.span());
    switch (expectation) {
      case Expectation.Match match -> match.rules().forEach(id -> words.use(Kind.RULE, id));
      case Expectation.NoMatch none -> none.rules().forEach(id -> words.use(Kind.RULE, id));
      case Expectation.Run run -> {
        Name workflow = workflow(run.workflow());
        Set<Name> filled = graph.values(workflow.parameters());
        scope.assign(run.params(), filled.isEmpty() ? Set.of(workflow.input()) : filled);
      }
      case Expectation.Emit emit -> scope.read(emit.data());
      case Expectation.Reply reply -> scope.read(reply.fields());
      case Expectation.Signal signal -> {
        words.use(workflow(signal.workflow()).part(Kind.SIGNAL, signal.name()));
        scope.read(signal.payload());
        signal.key().ifPresent(scope::read);
        scope.read(signal.labels());
      }
      case Expectation.Cancel cancel -> {
        workflow(cancel.workflow());
        cancel.key().ifPresent(scope::read);
        scope.read(cancel.labels());
      }
      case Expectation.Ended ended -> ended(ended, scope);
      case Expectation.Task task -> task(task, scope);
      case Expectation.Request request -> {
        words.use(Kind.CONNECTION, request.connection());
        scope.read(request.values());
      }
      case Expectation.Never never -> expect(never.action(), scope);
      case Expectation.Always always -> scope.readAlways(always.condition());
      case Expectation.Accept accept -> accepted(accept);
      case Expectation.Holds holds -> scope.read(holds.condition());
    }
  }

  private void accepted(Expectation.Accept accept) {
    String subject = accept.subject();
    Name rule = Name.of(Kind.RULE, subject);
    boolean isOfRule =
        accept.check() == Test.Check.INVALID
            || accept.check() == Test.Check.RACE
            || !graph.isDeclared(Name.of(Kind.WORKFLOW, subject));
    Optional<Name> step = step(subject);
    dotted(subject, step, Set.of());
    if (step.isPresent()) {
      words.skip(subject);
    } else if (isOfRule && graph.isDeclared(rule)) {
      words.use(rule);
    } else {
      workflow(subject);
    }
  }

  private void ended(Expectation.Ended ended, ExpressionWords scope) {
    Name workflow = workflow(ended.workflow());
    ended.ran().forEach(id -> words.use(workflow.part(Kind.STEP, id)));
    ended.notRun().forEach(id -> words.use(workflow.part(Kind.STEP, id)));
    ended.error().ifPresent(code -> words.text(Set.of(), code));
    scope.assign(ended.expectedOutput(), Set.of(workflow.result()));
    scope.read(ended.expectedState());
    ended.at().ifPresent(scope::read);
  }

  private void task(Expectation.Task task, ExpressionWords scope) {
    Name step = words.use(workflow(task.workflow()).part(Kind.STEP, task.step()));
    scope.assign(task.params(), graph.values(step.parameters()));
    Expectation.Task.TIMING.forEach(key -> task.option(key).ifPresent(scope::read));
    scope.read(task.labels());
    task.during().ifPresent(text -> dotted(text, step(text), Set.of()));
  }

  private Name workflow(String id) {
    return words.use(Kind.WORKFLOW, id);
  }
}
