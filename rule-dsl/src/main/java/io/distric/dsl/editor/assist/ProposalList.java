package io.distric.dsl.editor.assist;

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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Collects the {@link Proposal}s of a completion. If two have the same label, the first one is
 * kept. Confined to one thread.
 */
final class ProposalList {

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

  /** Adds the variables that all expressions of a workflow can read. */
  void workflowVariables() {
    variable("input", "The parameters of this workflow.", 1);
    variable("configuration", "The constant values of this workflow.", 2);
    variable("message", "The message that started this workflow.", 2);
  }

  private void variable(String name, String description, int rank) {
    add(name, Kind.VARIABLE, "", description, name, rank);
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

  void taskTypes() {
    Set<String> types = new TreeSet<>(taskTypes);
    workspace.tasks().forEach(task -> types.add(task.type()));
    for (Document each : workspace.documents().values()) {
      for (Reference reference : each.references()) {
        // The task type at the cursor is still being typed.
        boolean whole =
            each != document || !reference.places().getLast().touches(context.word().end());
        if (reference.kind() == Reference.Kind.TASK && whole) {
          types.add(reference.dotted());
        }
      }
    }
    String before = context.path().isEmpty() ? "" : String.join(".", context.path()) + ".";
    for (String type : types) {
      if (type.startsWith(before)) {
        String rest = type.substring(before.length());
        String summary = workspace.task(type).map(TaskDescription::summary).orElse("");
        add(rest, Kind.TASK, type, summary, rest, 0);
      }
    }
  }

  void workflows() {
    for (Definition workflow : workspace.declared(Set.of(Symbol.Kind.WORKFLOW))) {
      Symbol symbol = workflow.symbol();
      StringBuilder insert = new StringBuilder(symbol.name());
      int tabStop = 1;
      for (Symbol input : symbol.parts()) {
        if (input.kind() == Symbol.Kind.INPUT) {
          insert.append(tabStop == 1 ? " { " : ", ").append(input.name());
          insert.append(": ${").append(tabStop++).append(":").append(input.name()).append('}');
        }
      }
      insert.append(tabStop == 1 ? "" : " }");
      add(symbol.name(), Kind.WORKFLOW, symbol.detail(), "", insert.toString(), 0);
    }
  }

  void definitions(Set<Symbol.Kind> kinds, Kind kind, int rank) {
    for (Definition definition : workspace.declared(kinds)) {
      Symbol symbol = definition.symbol();
      String insert =
          kind == Kind.RULE ? NameQuotes.id(symbol.name()) : NameQuotes.name(symbol.name());
      add(symbol.name(), kind, symbol.detail(), "", insert, rank);
    }
  }

  void parts(Symbol owner, Symbol.Kind wanted, Kind kind, int rank) {
    for (Symbol part : owner.parts()) {
      if (part.kind() == wanted) {
        String insert = kind == Kind.FIELD ? NameQuotes.name(part.name()) : part.name();
        add(part.name(), kind, part.detail(), "", insert, rank);
      }
    }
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

  void texts(String... values) {
    for (String value : values) {
      add(value, Kind.VALUE, "", "", '"' + value + '"', 0);
    }
  }

  void function(String name, String insert, String doc) {
    add(name, Kind.FUNCTION, "", doc, insert, 0);
  }

  void add(String label, Kind kind, String detail, String doc, String insert, int rank) {
    found.putIfAbsent(label, new Proposal(label, kind, detail, doc, insert, rank));
  }

  void keysOf(Symbol owner, Symbol.Kind kind) {
    for (Symbol part : owner.parts()) {
      if (part.kind() == kind && !context.keys().contains(part.name())) {
        add(part.name(), Kind.KEY, part.detail(), "", part.name() + ": ", 0);
      }
    }
  }
}
