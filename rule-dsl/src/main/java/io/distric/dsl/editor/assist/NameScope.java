package io.distric.dsl.editor.assist;

import io.distric.dsl.ast.Configured;
import io.distric.dsl.ast.SettingWord;
import io.distric.dsl.editor.Definition;
import io.distric.dsl.editor.NameQuotes;
import io.distric.dsl.editor.Symbol;
import io.distric.dsl.editor.Vocabulary;
import io.distric.dsl.editor.assist.Proposal.Kind;
import io.distric.dsl.editor.assist.Shape.Field;
import io.distric.dsl.value.Builtin;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The names and functions that an expression at the cursor can use. A name hides one that was added
 * earlier. Confined to one completion.
 */
final class NameScope {

  private final Map<String, Shape> shapes = new HashMap<>();
  private final Map<String, Proposal> proposed = new HashMap<>();

  void add(Field name, Kind kind) {
    addHidden(name.name(), name.shape());
    String insert = NameQuotes.operand(name.name());
    add(new Proposal(name.name(), kind, name.detail(), name.doc(), insert, name.rank()));
  }

  void add(Proposal proposal) {
    proposed.put(proposal.label(), proposal);
  }

  /** Adds a name that is not proposed, but whose fields are. */
  void addHidden(String name, Shape shape) {
    shapes.put(name, shape);
  }

  void addFunctions(Predicate<Builtin> valid) {
    for (Builtin builtin : Builtin.WRITTEN) {
      if (valid.test(builtin)) {
        String name = FunctionDocs.name(builtin);
        String arguments = builtin.needsLambda() ? "($1, item => $2)" : "($1)";
        String call = name + (builtin.argumentsMax() == 0 ? "()" : arguments);
        String doc = FunctionDocs.sentence(builtin);
        add(new Proposal(name, Kind.FUNCTION, FunctionDocs.signature(builtin), doc, call, 3));
      }
    }
  }

  void addConstants(Declarations declarations) {
    declarations
        .workspace()
        .declared(Set.of(Symbol.Kind.CONSTANT, Symbol.Kind.LIST))
        .forEach(it -> addDeclared(declarations, it));
  }

  /** Adds a declaration that expressions read by its name. */
  void addDeclared(Declarations declarations, Definition declared) {
    Symbol symbol = declared.symbol();
    Shape shape = Shape.of(() -> fields(declarations, declared));
    boolean isList = symbol.kind() == Symbol.Kind.LIST || symbol.kind() == Symbol.Kind.TABLE;
    Shape whole = isList ? shape.as(Shape.Form.LIST) : shape;
    add(new Field(symbol.name(), whole, symbol.detail(), "", 2), Kind.CONSTANT);
  }

  /** The known columns of a table. */
  static Shape columns(Phrase table) {
    List<String> keys = table.after("key").items().stream().map(Phrase::keyword).toList();
    return Shape.union(Stream.of(Shape.ofNames(keys), Shape.ofLiteral(table.after("rows"))));
  }

  private static List<Field> fields(Declarations declarations, Definition declared) {
    Symbol symbol = declared.symbol();
    return switch (symbol.kind()) {
      case CONSTANT, LIST ->
          Shape.ofLiteral(declarations.written(declared).after("=")).fields().get();
      case TABLE -> columns(declarations.written(declared)).fields().get();
      case WINDOW -> windowValues(declarations.written(declared).braces());
      // Only the file of a model says which of the two it has.
      case MODEL ->
          symbol.parts().isEmpty()
              ? List.of(
                  new Field("probability", "For two classes: the probability of the second."),
                  new Field("value", "For regression: the predicted value."))
              : Shape.of(symbol).fields().get();
      default -> Shape.of(symbol).fields().get();
    };
  }

  private static List<Field> windowValues(Phrase body) {
    List<Field> values = new ArrayList<>();
    values.add(new Field("count", "The number of messages in the window."));
    values.add(new Field("count_before", "The count without this message.").ranked(1));
    values.add(new Field("now", "The time at which the window saw this message.").ranked(1));
    for (Phrase setting : body.clauses(SettingWord.words(Configured.Kind.WINDOW))) {
      if (setting.at(2).is(":")) {
        String name = setting.at(1).name();
        values.add(new Field(name, Shape.UNKNOWN, setting.keyword(), "", 0));
        if (!setting.at(0).is(SettingWord.PREVIOUS.word())) {
          values.add(
              new Field(name + Vocabulary.BEFORE, "The value without this message.").ranked(2));
        }
      }
    }
    return values;
  }

  Collection<Proposal> proposals() {
    return proposed.values();
  }

  /** The shape of the path or the literal with which a phrase ends. */
  Shape ofEnd(Phrase phrase) {
    int start = phrase.size() - 1;
    while (phrase.at(start - 1).is(".")
        || (phrase.at(start).is("[") && phrase.endsValue(start - 1))) {
      start -= phrase.at(start - 1).is(".") ? 2 : 1;
    }
    Term head = phrase.at(start);
    Shape shape =
        head.lexeme().isName()
            ? shapes.getOrDefault(head.name(), Shape.UNKNOWN)
            : Shape.ofLiteral(phrase.to(start + 1).from(start));
    for (Term term : phrase.from(start + 1).terms()) {
      if (!term.is(".")) {
        shape = term.is("[") ? shape.element() : shape.field(term.name());
      }
    }
    return shape;
  }
}
