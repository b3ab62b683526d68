package io.distric.dsl.expand;

import io.distric.dsl.ast.Configured;
import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Table;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Builtin;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A decision as a workflow evaluates it: as the only rule of a catalog, which replies with its
 * result. The inputs of the task are the message. Immutable.
 */
public final class DecisionStep {
  /** The field of the reply, and of the result of the task. */
  public static final String VALUE = "value";

  /** The parameter with which a plan of engine level 13 lets the task refuse a wrong type. */
  public static final String CHECKED = "checked";

  private final Model model;
  private final Model expanded;
  private final List<Expr.Path> paths;

  /** Takes a checked model, and the name of one of its decisions. */
  public DecisionStep(Model catalog, String decision) {
    this.model =
        catalog.withRules(List.of(rule(decision))).withSchemas(List.of()).withChains(List.of());
    this.expanded = Expansion.of(model);
    this.paths = List.copyOf(ReadPaths.of(expanded.rules().getFirst()));
  }

  /** Adds {@link #CHECKED} to the parameters of a task. */
  public static List<Expr.Entry> checked(List<Expr.Entry> params) {
    Expr.Entry checked = new Expr.Entry(CHECKED, new Expr.Literal(Value.Bool.TRUE, Span.NONE));
    return Stream.concat(params.stream(), Stream.of(checked)).toList();
  }

  private static Rule rule(String decision) {
    Expr read = new Expr.Path(List.of(new Expr.Segment.Name(decision)), Span.NONE);
    Effect reply = new Effect.Reply(List.of(new Expr.Entry(VALUE, read)), Span.NONE);
    return new Rule(
        decision,
        "",
        Optional.empty(),
        0,
        true,
        false,
        List.of(),
        List.of(),
        Optional.empty(),
        List.of(),
        List.of(reply),
        Span.NONE);
  }

  /** Says why a workflow cannot evaluate the decision, as the rest of a sentence about it. */
  public Optional<String> obstacle() {
    Set<String> read = heads();
    return Stream.concat(
            model.windows().stream()
                .map(Configured::name)
                .filter(read::contains)
                .map(name -> "reads the window '" + name + "'"),
            model.tables().stream()
                .filter(Table::live)
                .map(Table::name)
                .filter(read::contains)
                .map(name -> "reads the live table '" + name + "'"))
        .findFirst()
        .or(
            () ->
                readsSender() ? Optional.of("asks for the sender of a message") : Optional.empty());
  }

  private boolean readsSender() {
    return Calls.names(expanded.rules().getFirst()).stream()
        .anyMatch(name -> Builtin.named(name).filter(Builtin::readsSender).isPresent());
  }

  /** The sorted names of the inputs that it reads; empty if it reads all of them as a whole. */
  public Optional<List<String>> inputs() {
    Set<String> declared = new HashSet<>();
    values().forEach(entry -> declared.add(entry.key()));
    model.tables().forEach(table -> declared.add(table.name()));
    Set<String> names = new TreeSet<>();
    for (Expr.Path path : paths) {
      if (declared.contains(path.head())) {
        continue;
      }
      if (path.field().isEmpty()
          || !(path.field().getFirst() instanceof Expr.Segment.Name(var name))) {
        return Optional.empty();
      }
      names.add(name);
    }
    return Optional.of(List.copyOf(names));
  }

  /** The model to compile. It lacks the lists and tables that are not read, which can be large. */
  public Model model() {
    Set<String> read = heads();
    List<Expr.Entry> unread = values();
    int before;
    do {
      before = unread.size();
      List<Expr.Entry> next = unread.stream().filter(it -> read.contains(it.key())).toList();
      unread.removeIf(it -> read.contains(it.key()));
      next.forEach(it -> ReadPaths.of(it.value()).forEach(path -> read.add(path.head())));
    } while (unread.size() < before);
    return model
        .withConfigured(List.of())
        .withConstants(model.constants().stream().filter(it -> read.contains(it.key())).toList())
        .withLists(model.lists().stream().filter(it -> read.contains(it.key())).toList())
        .withTables(model.tables().stream().filter(it -> read.contains(it.name())).toList());
  }

  private List<Expr.Entry> values() {
    List<Expr.Entry> all = new ArrayList<>(expanded.constants());
    all.addAll(expanded.lists());
    return all;
  }

  private Set<String> heads() {
    return new HashSet<>(paths.stream().map(Expr.Path::head).toList());
  }
}
