package io.distric.dsl.ast;

import io.distric.dsl.source.Span;
import io.distric.dsl.value.Paths;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The clauses of a {@link Decision} that comes from a DMN file.
 *
 * @param use the name of the decision in the file; not needed if there is only one
 * @param engine the engine whose results the decision gives, such as {@code standard} or {@code
 *     camunda7}; empty: the file names the engine
 * @param inputs the values of the inputs that are not the fields with their names
 * @param content the text of the file; empty until it has been read
 * @param translation empty until the file has been read, and if it is refused
 */
public record DmnSource(
    Optional<String> use,
    Optional<String> engine,
    List<Expr.Entry> inputs,
    Optional<String> content,
    Optional<Translation> translation) {

  /** The words of the clauses. */
  public static final List<String> WORDS = List.of("use", "engine", "inputs", "content");

  /** The field of {@link Translation#withFaults} with the result. */
  public static final String VALUE = "value";

  /** The field of {@link Translation#withFaults} with nulls and the reasons of a failure. */
  public static final String FAULTS = "faults";

  /** The function that a rule calls if a decision has no result, see {@link #checked}. */
  public static final String FAILURE = FactNames.ofDecision("");

  private static final String NAME = "name";

  public DmnSource {
    inputs = List.copyOf(inputs);
  }

  /** Returns a copy with the text of the file, and its translation. */
  public DmnSource translated(String text, Translation compiled) {
    return new DmnSource(use, engine, inputs, Optional.of(text), Optional.of(compiled));
  }

  /** Whether a file name has the extension of DMN. */
  public static boolean isDmn(String file) {
    return file.toLowerCase(Locale.ROOT).endsWith(".dmn");
  }

  /** Returns the first reason of a failure in a value of {@link Translation#withFaults}. */
  public static Optional<String> fault(Value result) {
    return Paths.field(result, FAULTS) instanceof Value.Items(var reasons)
        ? reasons.stream()
            .filter(Value.Text.class::isInstance)
            .map(reason -> ((Value.Text) reason).value())
            .findFirst()
        : Optional.empty();
  }

  /** Returns the result of a decision as an expression that notices a failure. */
  public Expr checked(String decision) {
    Translation compiled = translation.orElseThrow();
    List<Expr.Entry> entries = new ArrayList<>();
    entries.add(new Expr.Entry(NAME, new Expr.Literal(new Value.Text(decision), Span.NONE)));
    if (compiled.withFaults() instanceof Expr.MapOf(var all, _)) {
      all.stream().filter(it -> it.key().equals(FAULTS)).forEach(entries::add);
    }
    Expr call = new Expr.Call(FAILURE, List.of(new Expr.MapOf(entries, Span.NONE)), Span.NONE);
    return new Expr.Binary(Expr.BinaryOperator.COALESCE, compiled.value(), call, Span.NONE);
  }

  /** Whether an expression is a result of {@link #checked}. */
  public static boolean isRead(Expr expr) {
    return expr instanceof Expr.Binary(_, _, Expr.Call call, _) && call.function().equals(FAILURE);
  }

  /** Returns a sentence about a failure, for the argument of {@link #FAILURE}. */
  public static Optional<String> failure(Value argument) {
    return Paths.field(argument, NAME) instanceof Value.Text(var name)
        ? fault(argument).map(why -> "decision '" + name + "' has failed: " + why)
        : Optional.empty();
  }

  /** Returns the same source, whose result also says why the decision fails. */
  public DmnSource showingFaults() {
    return new DmnSource(use, engine, inputs, content, translation.map(Translation::showingFaults));
  }

  /** Returns the declaration with these clauses. It has no columns and rows of its own. */
  public Decision declared(String name, String title, Optional<String> from, Span span) {
    return new Decision(
            name,
            title,
            from,
            Optional.empty(),
            List.of(),
            List.of(),
            Decision.Hit.FIRST,
            List.of(),
            Comments.NONE,
            span)
        .withDmn(this);
  }

  /**
   * The compiled form of a DMN decision.
   *
   * @param value its result. It calls the tables, see {@link FactNames#ofDecision}
   * @param withFaults a map with the fields {@link #VALUE} and {@link #FAULTS}
   * @param tables the tables of the decision, and of those that it reads
   * @param searchable those of the tables in which a gap between the rows is a real one
   * @param fields the fields of the result, if they are known
   */
  public record Translation(
      Expr value,
      Expr withFaults,
      List<Decision> tables,
      List<Decision> searchable,
      Optional<List<String>> fields) {
    public Translation {
      tables = List.copyOf(tables);
      searchable = List.copyOf(searchable);
    }

    /** Returns a translation whose result is {@link #withFaults}. */
    public Translation showingFaults() {
      return new Translation(withFaults, withFaults, tables, List.of(), Optional.empty());
    }
  }
}
