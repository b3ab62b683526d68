package io.distric.dsl.editor.assist;

import io.distric.dsl.editor.NameQuotes;
import io.distric.dsl.editor.Vocabulary;
import io.distric.dsl.editor.assist.Proposal.Kind;
import io.distric.dsl.editor.assist.Shape.Field;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Proposes the parts of expressions: names, fields, keys of maps, known texts and operators. */
record ValueProposals(NameScope scope, ProposalList proposals) {

  void in(Phrase value) {
    in(value, Shape.UNKNOWN);
  }

  /** Adds nothing if the cursor is not in the value. */
  void in(Phrase value, Shape expected) {
    if (!value.hasCursor()) {
      return;
    }
    Term term = value.current();
    Phrase before = value.to(value.cursor());
    Shape wanted = compared(before).orElse(expected);
    if (term.isCursor()) {
      atCursor(value, wanted);
    } else if (term.is("{")) {
      inMap(term.inner(), wanted);
    } else if (term.is("[")) {
      boolean isIndex = before.endsValue(before.size() - 1);
      in(Phrase.withCursor(term.inner().items()), isIndex ? Shape.UNKNOWN : wanted.element());
    } else {
      inArguments(term.inner().items());
    }
  }

  /** Takes the content of the braces. */
  void inMap(Phrase map, Shape expected) {
    Phrase entry = Phrase.withCursor(map.items());
    if (entry.cursor() != 0) {
      in(entry.after(":"), expected.field(entry.keyword()));
      return;
    }
    Set<String> written = map.entries().keySet();
    for (Field key : expected.fields().get()) {
      if (!written.contains(key.name())) {
        String name = NameQuotes.isPlain(key.name()) ? key.name() : NameQuotes.id(key.name());
        String insert = entry.at(1).is(":") ? name : name + ": ";
        proposals.add(key.name(), Kind.KEY, key.detail(), key.doc(), insert, key.rank());
      }
    }
  }

  private void inArguments(List<Phrase> arguments) {
    Phrase argument = Phrase.withCursor(arguments);
    if (argument.at(1).is("=>")) {
      Shape element = scope.ofEnd(arguments.getFirst()).element();
      scope.add(new Field(argument.keyword(), element, "element", "", 0), Kind.VARIABLE);
    }
    in(argument.at(1).is("=>", ":") ? argument.from(2) : argument);
  }

  /** The left side, if the phrase ends with a test for equality or membership. */
  private Optional<Shape> compared(Phrase before) {
    int last = before.size() - 1;
    return before.at(last).is("==", "!=", "in", "contains")
        ? Optional.of(scope.ofEnd(before.to(before.at(last - 1).is("not") ? last - 1 : last)))
        : Optional.empty();
  }

  private void atCursor(Phrase value, Shape wanted) {
    int at = value.cursor();
    if (wanted.form() == Shape.Form.LITERAL) {
      proposals.texts(at == 0 ? wanted.texts() : List.of());
    } else if (value.follows(".")) {
      fields(scope.ofEnd(value.to(at - 1)));
    } else if (value.followsValue()) {
      proposals.words(Vocabulary.BETWEEN_OPERANDS, Kind.OPERATOR, 0);
    } else if (value.follows("is")) {
      proposals.words(Vocabulary.AFTER_IS, Kind.CONSTANT, 0);
    } else if (value.follows("not") && value.at(at - 2).is("is")) {
      proposals.keywords(0, "missing", "present", "null");
    } else if (value.follows("not") && value.endsValue(at - 2)) {
      proposals.keywords(0, "in", "between");
    } else {
      proposals.texts(value.follows("in") ? List.of() : wanted.texts());
      scope.proposals().forEach(proposals::add);
      proposals.words(Vocabulary.CONSTANTS, Kind.CONSTANT, 4);
      proposals.keywords(4, "not");
    }
  }

  void fields(Shape owner) {
    if (owner.form() != Shape.Form.LIST) {
      for (Field it : owner.fields().get()) {
        String insert = NameQuotes.operand(it.name());
        proposals.add(it.name(), Kind.FIELD, it.detail(), it.doc(), insert, it.rank());
      }
    }
  }
}
