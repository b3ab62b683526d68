package io.distric.dsl.read.dmn;

import io.distric.dsl.ast.Cell;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.feel.DmnEngine;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The outputs of a DMN table. Confined to one thread. */
final class TableOutputs {
  private final List<XmlElement> outputs;
  private final Names names;
  private final List<FeelType> types = new ArrayList<>();

  TableOutputs(List<XmlElement> outputs, Names names) {
    this.outputs = outputs;
    this.names = names;
    outputs.forEach(_ -> types.add(FeelType.NULL));
  }

  /** The type of the results that have been read. */
  FeelType type() {
    Map<String, FeelType> fields = new LinkedHashMap<>();
    for (int i = 0; i < outputs.size(); i++) {
      fields.put(outputs.get(i).attribute("name"), types.get(i));
    }
    return outputs.size() == 1 ? types.getFirst() : FeelType.structure(fields);
  }

  FeelType type(int output) {
    return types.get(output);
  }

  int count() {
    return outputs.size();
  }

  /** The position of an output, or -1. */
  int position(String name) {
    return outputs.stream().map(it -> it.attribute("name")).toList().indexOf(name);
  }

  Outcome ofRule(XmlElement rule, int number) throws DmnRefusal {
    List<Term> values = new ArrayList<>();
    Set<Integer> skipped = new HashSet<>();
    Names checks = names.branch();
    for (XmlElement entry : rule.all("outputEntry")) {
      try {
        if (entry.feel().isEmpty() && names.reading().tableEngine().skipsEmptyOutputs()) {
          skipped.add(values.size());
        }
        values.add(value(entry, values.size(), checks));
      } catch (DmnRefusal e) {
        throw e.in(names.owner(), entry, DmnTable.place(names, number, "output", values.size()));
      }
    }
    return new Outcome(values, skipped, checks.faults());
  }

  /** The outcome if no rule matches. */
  Optional<Outcome> fallback() throws DmnRefusal {
    List<Term> values = new ArrayList<>();
    Names checks = names.branch();
    for (XmlElement output : outputs) {
      Optional<XmlElement> written = output.first("defaultOutputEntry");
      Optional<XmlElement> entry =
          written.filter(_ -> names.reading().tableEngine().usesDefaults());
      if (entry.isEmpty() && written.filter(it -> !it.textOf("text").isBlank()).isPresent()) {
        names.depart("ignores the default");
      }
      values.add(entry.isPresent() ? value(entry.get(), values.size(), checks) : Term.NULL);
    }
    Outcome outcome = new Outcome(values, Set.of(), checks.faults());
    return values.stream().allMatch(Term.NULL::equals) ? Optional.empty() : Optional.of(outcome);
  }

  private Term value(XmlElement entry, int position, Names checks) throws DmnRefusal {
    XmlElement output = outputs.get(position);
    String what = "an output of '" + names.owner().label() + "'";
    if (names.engine() == DmnEngine.FLOWABLE) {
      FlowableText.checkOutput(entry.feel());
    }
    Term value = FeelParser.read(entry.feel(), checks);
    if (!value.is(FeelType.Kind.NULL)) {
      value = names.translator().types().convert(value, output.attribute("typeRef"), what, checks);
      checks.restrict(checks.usable(value, what), output.first("outputValues"), what);
    }
    types.set(position, names.operators().either(types.get(position), value.type()));
    return value;
  }

  /** The value of the only output, or a structure of all. */
  Expr result(Outcome outcome) {
    if (outputs.size() == 1) {
      return outcome.values().getFirst().expr();
    }
    Map<String, Term> fields = new LinkedHashMap<>();
    for (int i = 0; i < outputs.size(); i++) {
      fields.put(outputs.get(i).attribute("name"), outcome.values().get(i));
    }
    return Term.structure(fields).expr();
  }

  /** For each output with a list of values, the position of a result in it. */
  int[] priority(List<Term> values) throws DmnRefusal {
    List<Integer> ranks = new ArrayList<>();
    for (int i = 0; i < outputs.size(); i++) {
      Optional<XmlElement> listed = outputs.get(i).first("outputValues");
      if (listed.isPresent() && !listed.get().feel().isEmpty()) {
        ranks.add(rank(values.get(i), listed.get()));
      }
    }
    if (ranks.isEmpty()) {
      throw DmnRefusal.invalid("no output lists its values", "list them in the order of priority");
    }
    return ranks.stream().mapToInt(Integer::intValue).toArray();
  }

  private int rank(Term value, XmlElement listed) throws DmnRefusal {
    Value constant = value.constant();
    UnaryTests tests = FeelTests.read(listed.feel(), value, names);
    for (int i = 0; constant != null && !tests.negated() && i < tests.tests().size(); i++) {
      if (Cell.Range.of(constant).equals(tests.tests().get(i).range())) {
        return i;
      }
    }
    throw DmnRefusal.unsupported(
        "the priority of an output that is not a listed constant", "list it in the output values");
  }
}
