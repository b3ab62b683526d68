package io.distric.dsl.editor.assist;

import io.distric.dsl.ast.Clause;
import io.distric.dsl.ast.OptionWord;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.editor.CursorContext;
import io.distric.dsl.editor.Definition;
import io.distric.dsl.editor.Document;
import io.distric.dsl.editor.OpenBlock;
import io.distric.dsl.editor.Reference;
import io.distric.dsl.editor.Symbol;
import io.distric.dsl.editor.TextRange;
import io.distric.dsl.editor.Vocabulary;
import io.distric.dsl.editor.Workspace;
import io.distric.dsl.read.Lexeme;
import io.distric.dsl.task.TaskDescription;
import io.distric.dsl.value.Builtin;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Explains the word at the cursor, in Markdown. */
public final class Hovers {

  private static final int SHOWN_MAX = 600;

  private Hovers() {}

  /**
   * An explanation.
   *
   * @param place the explained word
   * @param markdown the explanation
   */
  public record Hover(TextRange place, String markdown) {}

  /** Explains the word at an offset; empty if it has no meaning of its own. */
  public static Optional<Hover> at(Workspace workspace, String uri, int offset) {
    Document document = workspace.documents().get(uri);
    if (document == null) {
      return Optional.empty();
    }
    Optional<Lexeme> word = document.wordAt(offset);
    TextRange place =
        word.map(w -> new TextRange(w.start(), w.end())).orElse(new TextRange(offset, offset));
    return workspace
        .at(uri, offset)
        .map(definition -> new Hover(place, about(workspace, definition)))
        .or(
            () ->
                word.flatMap(w -> EndpointProposals.doc(document.contextAt(w.start()), w.text()))
                    .map(text -> new Hover(place, text)))
        .or(
            () ->
                word.filter(w -> isCalled(document, w))
                    .flatMap(w -> ConnectionProposals.doc(document.contextAt(w.start()), w.text()))
                    .map(text -> new Hover(place, text)))
        .or(() -> word.flatMap(w -> ofWord(workspace, document, w)));
  }

  private static Optional<Hover> ofWord(Workspace workspace, Document document, Lexeme word) {
    TextRange place = new TextRange(word.start(), word.end());
    Optional<Builtin> builtin =
        isCalled(document, word) ? Builtin.named(word.text()) : Optional.empty();
    if (builtin.isPresent()) {
      String text =
          code(FunctionDocs.signature(builtin.get())) + FunctionDocs.sentence(builtin.get());
      return Optional.of(new Hover(place, text));
    }
    Optional<Reference> task =
        document.references().stream()
            .filter(
                reference ->
                    reference.kind() == Reference.Kind.TASK && reference.part(word.start()) >= 0)
            .findFirst();
    if (task.isPresent()) {
      String type = task.get().dotted();
      String about = workspace.task(type).map(Hovers::about).orElse(", provided by a task plugin");
      return Optional.of(new Hover(place, "task type `" + type + "`" + about));
    }
    boolean named =
        document.references().stream().anyMatch(reference -> reference.part(word.start()) >= 0);
    return named || word.kind() != Lexeme.Kind.WORD
        ? Optional.empty()
        : setting(document, word)
            .or(
                () ->
                    inWorkflow(workspace, document, word)
                        .map(it -> "**" + word.text() + "** — " + it))
            .or(() -> keyword(word.text(), isBefore(document, word, ":")))
            .map(text -> new Hover(place, text));
  }

  private static boolean isCalled(Document document, Lexeme word) {
    return isBefore(document, word, "(");
  }

  private static boolean isBefore(Document document, Lexeme word, String next) {
    int at = document.lexemes().indexOf(word) + 1;
    return at < document.lexemes().size() && document.lexemes().get(at).is(next);
  }

  /** Explains the words whose meaning depends on their place in a workflow. */
  private static Optional<String> inWorkflow(Workspace workspace, Document document, Lexeme word) {
    CursorContext context = document.contextAt(word.start());
    Optional<Symbol> workflow =
        context.declaration().filter(it -> it.kind() == Symbol.Kind.WORKFLOW);
    if (context.kind() != OpenBlock.Kind.STEPS
        || workflow.isEmpty()
        || !new Declarations(workspace).workflow(workflow.get().name()).isOrdered()) {
      return Optional.empty();
    }
    Clause clause =
        switch (word.text()) {
          case "if", "else" -> Clause.BRANCH;
          case "steps" -> context.subject().equals("workflow") ? Clause.STEPS : Clause.SEQUENCE;
          case "on" -> handler(document, word);
          case "refusal" -> Clause.ON_REFUSAL;
          case "timeout" -> Clause.ON_TIMEOUT;
          default -> null;
        };
    return Optional.ofNullable(clause).map(Clause::help);
  }

  private static Clause handler(Document document, Lexeme on) {
    if (isBefore(document, on, "refusal")) {
      return Clause.ON_REFUSAL;
    }
    return isBefore(document, on, "timeout") ? Clause.ON_TIMEOUT : Clause.ON_FAILURE;
  }

  private static Optional<String> setting(Document document, Lexeme word) {
    CursorContext context = document.contextAt(word.start());
    return Vocabulary.settings(context.subject()).stream()
        .filter(it -> context.kind() == OpenBlock.Kind.SETTINGS && it.text().equals(word.text()))
        .findFirst()
        .map(it -> "**" + it.text() + "** — " + it.doc());
  }

  private static Optional<String> keyword(String word, boolean isKey) {
    Optional<Vocabulary.Word> option =
        Stream.of(
                Vocabulary.OPTIONS, Vocabulary.options(OptionWord.Place.values()), Vocabulary.TYPES)
            .flatMap(List::stream)
            .filter(w -> w.text().equals(word))
            .findFirst();
    return Vocabulary.word(word)
        .filter(_ -> !(isKey && Clause.ALSO_NAMES.contains(word)))
        .or(() -> option)
        .map(w -> "**" + word + "** — " + w.doc());
  }

  private static String about(Workspace workspace, Definition definition) {
    Symbol symbol = definition.symbol();
    return switch (symbol.kind()) {
      case FIELD, INPUT -> {
        String of =
            definition.owner().map(o -> "of " + o.kind().word() + " `" + o.name() + "`").orElse("");
        // Values of a configuration have no type.
        String shown =
            symbol.detail().isEmpty() ? source(workspace, definition) : parameter(symbol);
        yield code(shown) + symbol.kind().word() + " " + of;
      }
      case WORKFLOW -> {
        String inputs =
            symbol.parts().stream()
                .filter(part -> part.kind() == Symbol.Kind.INPUT)
                .map(Hovers::parameter)
                .collect(Collectors.joining(", "));
        String body = inputs.isEmpty() ? " { }" : " { " + inputs + " }";
        yield code("workflow " + symbol.name() + body) + symbol.detail();
      }
      case SCHEMA -> {
        String fields =
            symbol.parts().stream()
                .map(field -> "\n  " + parameter(field))
                .collect(Collectors.joining());
        boolean isMessage = source(workspace, definition).startsWith(Schema.MESSAGE + " ");
        yield code((isMessage ? "message " : "schema ") + symbol.name() + " {" + fields + "\n}");
      }
      case MACRO,
          CONSTANT,
          LIST,
          TABLE,
          LET,
          SCHEDULE,
          CHAIN,
          TEST,
          RULE,
          ENDPOINT,
          CONNECTION,
          WINDOW,
          DECISION,
          MODEL ->
          title(symbol) + code(source(workspace, definition));
      case STEP ->
          symbol.detail() + " `" + symbol.name() + "`" + code(source(workspace, definition));
      case PARAMETER -> "parameter `" + symbol.name() + "` of the macro";
      case ELEMENT -> "`" + symbol.name() + "`: the current element of the `foreach`";
    };
  }

  private static String title(Symbol symbol) {
    boolean titled = !symbol.detail().isEmpty() && symbol.kind() != Symbol.Kind.TABLE;
    return symbol.kind().word()
        + " **"
        + symbol.name()
        + "**"
        + (titled ? " — " + symbol.detail() : "");
  }

  private static String parameter(Symbol symbol) {
    return symbol.name() + ": " + symbol.detail();
  }

  /** The text of a declaration. For a part of a declaration it is the line with its name. */
  private static String source(Workspace workspace, Definition definition) {
    Document document = workspace.documents().get(definition.uri());
    if (document == null) {
      return "";
    }
    Symbol symbol = definition.symbol();
    TextRange shown = symbol.whole();
    if (definition.owner().isPresent()) {
      int line = document.lines().line(symbol.nameRange().start());
      shown =
          new TextRange(document.lines().offset(line, 0), document.lines().offset(line, 10_000));
    }
    String text =
        document.text().substring(shown.start(), Math.min(shown.end(), document.text().length()));
    return text.length() > SHOWN_MAX ? text.substring(0, SHOWN_MAX) + "\n…" : text.strip();
  }

  private static String code(String text) {
    return text.isEmpty() ? "" : "\n```distric\n" + text + "\n```\n";
  }

  private static String about(TaskDescription task) {
    StringBuilder text = new StringBuilder("\n\n" + task.summary() + "\n");
    for (TaskDescription.Parameter each : task.parameters()) {
      text.append("\n- `%s` (%s): %s".formatted(each.name(), each.fallback(), each.meaning()));
    }
    return text.toString();
  }
}
