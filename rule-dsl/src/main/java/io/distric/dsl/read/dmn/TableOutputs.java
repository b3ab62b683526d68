package io.distric.dsl.read.dmn;

import io.distric.dsl.ast.Cell;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The outputs of a DMN table. Confined to one thread. */
final class TableOutputs {
  private final List<XmlElement> outputs;
  private final Names names;
  private final List<FeelType> types = new ArrayList<>();

  /** For a result, the conditions under which it does not fit the outputs, with their reasons. */
  private final Map<Expr, Map<Expr, String>> faults = new LinkedHashMap<>();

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
    return outputs.size() == 1 ? types.getFirst() : new FeelType(FeelType.Kind.STRUCTURE, fields);
  }

  List<Term> ofRule(XmlElement rule, int number) throws DmnRefusal {
    List<Term> values = new ArrayList<>();
    Names checks = names.branch();
    for (XmlElement entry : rule.all("outputEntry")) {
      try {
        values.add(value(entry, values.size(), checks));
      } catch (DmnRefusal e) {
        throw e.at(entry, DmnTable.place(names, number, "output", values.size()));
      }
    }
    keepFaults(values, checks);
    return values;
  }

  private void keepFaults(List<Term> values, Names checks) {
    if (!checks.faults().isEmpty()) {
      faults.computeIfAbsent(result(values), _ -> new LinkedHashMap<>()).putAll(checks.faults());
    }
  }

  /** Lets the decision fail if the table gives a result that does not fit the outputs. */
  void check(Expr result, Expr isGiven) throws DmnRefusal {
    if (faults.containsKey(result)) {
      for (Map.Entry<Expr, String> fault : faults.get(result).entrySet()) {
        names.failIf(Exprs.and(fault.getKey(), isGiven), fault.getValue());
      }
    }
  }

  /** The result if no rule matches. */
  Optional<Expr> fallback() throws DmnRefusal {
    List<Term> values = new ArrayList<>();
    Names checks = names.branch();
    for (XmlElement output : outputs) {
      Optional<XmlElement> entry = output.first("defaultOutputEntry");
      values.add(entry.isPresent() ? value(entry.get(), values.size(), checks) : Term.NULL);
    }
    keepFaults(values, checks);
    return values.stream().allMatch(Term.NULL::equals)
        ? Optional.empty()
        : Optional.of(result(values));
  }

  private Term value(XmlElement entry, int position, Names checks) throws DmnRefusal {
    XmlElement output = outputs.get(position);
    String what = "an output of '" + names.owner().label() + "'";
    Term value = FeelParser.read(entry.feel(), checks);
    if (!value.is(FeelType.Kind.NULL)) {
      value = names.translator().types().conform(value, output.attribute("typeRef"), what, checks);
      if (value.is(FeelType.Kind.TEMPORAL)) {
        throw DmnRefusal.unsupported(value.type().words(), "give a number or a string");
      }
      checks.restrict(value, output.first("outputValues"), what);
    }
    types.set(position, types.get(position).or(value.type()));
    return value;
  }

  /** The value of the only output, or a structure of all. */
  Expr result(List<Term> values) {
    if (values.size() == 1) {
      return values.getFirst().expr();
    }
    List<Expr.Entry> entries = new ArrayList<>();
    for (int i = 0; i < values.size(); i++) {
      Expr value = values.get(i).expr();
      entries.add(
          new Expr.Entry(
              outputs.get(i).attribute("name"),
              value instanceof Expr.Literal ? value : Exprs.orElse(value, Exprs.NULL)));
    }
    return new Expr.MapOf(entries, Span.NONE);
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
