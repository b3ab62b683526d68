package io.distric.dsl.editor.assist;

import io.distric.dsl.ast.Clause;
import io.distric.dsl.editor.CursorContext;
import io.distric.dsl.editor.Definition;
import io.distric.dsl.editor.Document;
import io.distric.dsl.editor.NameQuotes;
import io.distric.dsl.editor.OpenBlock;
import io.distric.dsl.editor.Reference;
import io.distric.dsl.editor.Symbol;
import io.distric.dsl.editor.Vocabulary;
import io.distric.dsl.editor.Vocabulary.Word;
import io.distric.dsl.editor.Workspace;
import io.distric.dsl.editor.assist.Proposal.Kind;
import io.distric.dsl.task.TaskDescription;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Collects the {@link Proposal}s of a completion. If two have the same label, the first one is
 * kept. Confined to one thread.
 */
final class ProposalList {

  /** The kinds of proposals that are valid inside quotes. */
  private static final Set<Kind> QUOTABLE =
      Set.of(Kind.VALUE, Kind.KEY, Kind.SCHEMA, Kind.RULE, Kind.WORKFLOW, Kind.TASK);

  private final Workspace workspace;
  private final Document document;
  private final CursorContext context;
  private final Set<String> taskTypes;
  private final Map<String, Proposal> found = new LinkedHashMap<>();

  ProposalList(
      Workspace workspace, Document document, CursorContext context, Set<String> taskTypes) {
    this.workspace = workspace;
    this.document = document;
    this.context = context;
    this.taskTypes = taskTypes;
  }

  List<Proposal> found() {
    return new ArrayList<>(found.values());
  }

  void units() {
    String digits = context.prefix().replaceAll("[^0-9].*", "");
    if (Vocabulary.takesDuration(context.clause()) || context.kind() != OpenBlock.Kind.OPTIONS) {
      for (String unit : List.of("ms", "s", "m", "h", "d")) {
        add(digits + unit, Kind.UNIT, "duration", "", digits + unit, 0);
      }
    }
    if (context.clause().equals("memory")) {
      for (String unit : List.of("Ki", "Mi", "Gi")) {
        add(digits + unit, Kind.UNIT, "size", "", digits + unit, 0);
      }
    }
    if (context.clause().equals("jitter")) {
      add(digits + "%", Kind.UNIT, "share", "", digits + "%", 0);
    }
  }

  /** Adds the task types that are known, or that other steps use. */
  void taskTypes(Phrase typed) {
    if (!typed.isInName()) {
      return;
    }
    Set<String> types = new TreeSet<>(taskTypes);
    workspace.tasks().forEach(task -> types.add(task.type()));
    for (Document each : workspace.documents().values()) {
      for (Reference reference : each.references()) {
        // The task type at the cursor is still being typed.
        boolean whole =
            each != document || !reference.places().getLast().touches(context.word().end());
        if (reference.kind() == Reference.Kind.TASK
            && whole
            && each.owner(reference).filter(it -> it.kind() == Symbol.Kind.WORKFLOW).isPresent()) {
          types.add(reference.dotted());
        }
      }
    }
    types.forEach(type -> dotted(typed, type, Kind.TASK, type, ""));
  }

  /**
   * Adds the rest of a name that can contain dots, if the cursor is in the name with which a phrase
   * begins.
   *
   * @param template is inserted after the name
   */
  void dotted(Phrase typed, String name, Kind kind, String detail, String template) {
    if (!typed.isInName()) {
      return;
    }
    String before = typed.cursor() == 0 ? "" : typed.to(typed.cursor()).dotted() + ".";
    if (name.startsWith(before)) {
      String rest = name.substring(before.length());
      boolean isPath =
          rest.contains(".") && Stream.of(rest.split("\\.", -1)).allMatch(NameQuotes::isPlain);
      String single = before.isEmpty() ? NameQuotes.declared(rest) : NameQuotes.operand(rest);
      String doc =
          kind == Kind.TASK ? workspace.task(name).map(TaskDescription::summary).orElse("") : "";
      add(rest, kind, detail, doc, (isPath ? rest : single) + template, 0);
    }
  }

  /** Adds the declarations of a kind, if the cursor is at the beginning of the phrase. */
  void declared(Phrase phrase, Symbol.Kind wanted, Kind kind) {
    if (phrase.at(0).isCursor()) {
      declared(wanted, kind);
    }
  }

  void declared(Symbol.Kind wanted, Kind kind) {
    for (Definition definition : workspace.declared(Set.of(wanted))) {
      Symbol symbol = definition.symbol();
      add(symbol.name(), kind, symbol.detail(), "", NameQuotes.id(symbol.name()), 0);
    }
  }

  void clause(Clause clause, int rank) {
    add(clause.keyword(), Kind.KEYWORD, "", clause.help(), clause.keyword(), rank);
  }

  /** Adds the keywords that a phrase does not have yet. */
  void missing(Phrase phrase, String... words) {
    Stream.of(words).filter(word -> !phrase.has(word)).forEach(word -> keywords(0, word));
  }

  void words(List<Word> words, Kind kind, int rank) {
    words.forEach(word -> add(word.text(), kind, "", word.doc(), word.text(), rank));
  }

  void keywords(int rank, String... words) {
    for (String word : words) {
      String doc = Vocabulary.word(word).map(Word::doc).orElse("");
      add(word, Kind.KEYWORD, "", doc, word, rank);
    }
  }

  void texts(Collection<String> values) {
    for (String value : values) {
      add(value, Kind.VALUE, "", "", NameQuotes.text(value), 0);
    }
  }

  void function(String name, String insert, String doc) {
    add(name, Kind.FUNCTION, "", doc, insert, 0);
  }

  void add(String label, Kind kind, String detail, String doc, String insert, int rank) {
    boolean inText = context.inTextOrComment();
    if (!label.isEmpty() && (!inText || QUOTABLE.contains(kind))) {
      String quoted = NameQuotes.text(label);
      String written = inText ? quoted.substring(1, quoted.length() - 1) : insert;
      found.putIfAbsent(label, new Proposal(label, kind, detail, doc, written, rank));
    }
  }

  void add(Proposal it) {
    add(it.label(), it.kind(), it.detail(), it.doc(), it.insert(), it.rank());
  }
}
