package io.distric.dsl.read.dmn;

import io.distric.dsl.ast.Cell;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.feel.DmnEngine;
import io.distric.dsl.feel.FeelOperation;
import io.distric.dsl.source.Suggestion;
import io.distric.dsl.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The names that an expression can read. Confined to one thread.
 *
 * @param owner the decision or knowledge model that contains the expression
 * @param locals parameters, and {@code ?}
 * @param required the inputs, decisions and knowledge models, by their names
 * @param faults collects the conditions under which the decision fails, each with its reason
 * @param wholeFaults the faults of the whole decision. Those of its inputs and required decisions
 *     count in every branch
 */
record Names(
    Translator translator,
    XmlElement owner,
    Map<String, Term> locals,
    Map<String, XmlElement> required,
    Map<Expr, FaultReason> faults,
    Map<Expr, FaultReason> wholeFaults) {

  Budget budget() {
    return translator.budget();
  }

  Reading reading() {
    return translator.reading();
  }

  DmnEngine engine() {
    return translator.engine();
  }

  /** Notes that the engine does not give this decision its standard meaning. */
  void depart(String how) {
    translator.departures().add("%s in '%s'".formatted(how, owner.label()));
  }

  Operators operators() {
    return new Operators(translator);
  }

  Names with(String name, Term value) {
    Map<String, Term> more = new LinkedHashMap<>(locals);
    more.put(name, value);
    return new Names(translator, owner, more, required, faults, wholeFaults);
  }

  /** The same names, with another place for the faults. */
  Names failingInto(Map<Expr, FaultReason> other) {
    return new Names(translator, owner, locals, required, other, wholeFaults);
  }

  /** The same names, for an expression that is not always computed. */
  Names branch() {
    return failingInto(new LinkedHashMap<>());
  }

  /** Lets the faults of a branch count if the branch is taken. */
  void join(Names branch, Expr isTaken) throws DmnRefusal {
    for (Map.Entry<Expr, FaultReason> fault : branch.faults().entrySet()) {
      failIf(Exprs.and(isTaken, fault.getKey()), fault.getValue());
    }
  }

  List<String> all() {
    return Stream.concat(locals.keySet().stream(), required.keySet().stream()).toList();
  }

  boolean isFunction(String name) {
    XmlElement element = required.get(name);
    return element != null && element.name().equals("businessKnowledgeModel");
  }

  Term call(String name, List<Term> arguments) throws DmnRefusal {
    return translator.call(element(name), arguments, this);
  }

  /** Calls a knowledge model with named arguments. The others are null. */
  Term call(String name, Map<String, Term> arguments) throws DmnRefusal {
    List<String> parameters =
        Translator.parametersOf(element(name)).stream().map(XmlElement::label).toList();
    for (String given : arguments.keySet()) {
      if (!parameters.contains(given)) {
        throw DmnRefusal.invalid(
            "'" + name + "' has no parameter '" + given + "'", Suggestion.hint(given, parameters));
      }
    }
    return call(
        name, parameters.stream().map(it -> arguments.getOrDefault(it, Term.NULL)).toList());
  }

  Term read(String name) throws DmnRefusal {
    Term local = locals.get(name);
    if (local != null) {
      return local;
    }
    Names whole = failingInto(wholeFaults);
    if (engine().isCamunda() && !isFunction(name) && !isDecision(name)) {
      return translator.variable(name, owner);
    }
    if (!required.containsKey(name) && translator.mayBeInput(name, owner)) {
      return translator.input(name, "", whole);
    }
    XmlElement element = element(name);
    return switch (element.name()) {
      case "inputData" ->
          whole.usable(
              translator.input(element.label(), element.variableType(), whole),
              "input '" + element.label() + "'");
      case "decision" -> decided(name, element);
      default -> throw DmnRefusal.unsupported("the function '" + name + "' as a value", "call it");
    };
  }

  private boolean isDecision(String name) {
    return required.containsKey(name) && required.get(name).name().equals("decision");
  }

  private XmlElement element(String name) throws DmnRefusal {
    XmlElement element = required.get(name);
    if (element == null) {
      throw DmnRefusal.invalid(
          "'" + name + "' is not an input or a required decision", Suggestion.hint(name, all()));
    }
    return element;
  }

  private Term decided(String name, XmlElement decision) throws DmnRefusal {
    Translator.Result result = translator.decision(decision);
    wholeFaults.putAll(result.faults());
    Term value = result.value();
    if (Translator.namesOf(decision).contains(name)) {
      return value;
    }
    // The name of an output of its table.
    if (value.is(FeelType.Kind.LIST)) {
      throw DmnRefusal.unsupported(
          "reading the output '" + name + "' of several rules", "use a hit policy with one result");
    }
    return value.type().fields().containsKey(name) ? member(value, name) : value;
  }

  Term member(Term target, String name) throws DmnRefusal {
    if (target.is(FeelType.Kind.TEMPORAL)) {
      return operators().property(target, name);
    }
    boolean canBeList = target.is(FeelType.Kind.ANY) || target.is(FeelType.Kind.LIST);
    if (engine().isCamunda() && canBeList) {
      return operators().call(FeelOperation.FIELD, target.type(), target, Term.text(name));
    }
    Expr value = Exprs.member(target.expr(), name);
    if (target.is(FeelType.Kind.ANY)) {
      return require(value, FeelType.ANY, "field '" + name + "'");
    }
    FeelType type = target.type().fields().get(name);
    if (type == null) {
      throw DmnRefusal.unsupported(
          "the field '" + name + "' of " + target.type().words(),
          Suggestion.hint(name, List.copyOf(target.type().fields().keySet())));
    }
    return usable(new Term(value, type), "field '" + name + "'");
  }

  /** Checks a date, time or duration. One that no expression reads can have any value. */
  Term usable(Term term, String what) throws DmnRefusal {
    if (!term.is(FeelType.Kind.TEMPORAL)) {
      return term;
    }
    Term type = Term.text(term.type().temporal());
    Term fits = operators().call(FeelOperation.IS_TEMPORAL, FeelType.BOOLEAN, term, type);
    if (!term.type().temporal().isEmpty() && !Value.Bool.TRUE.equals(fits.constant())) {
      failIf(
          Exprs.and(Exprs.hasValue(term.expr()), Exprs.not(fits.expr())),
          what + " is not " + term.type().words());
    }
    return term;
  }

  /** Lets the decision fail if a value is neither null nor of a type. */
  Term require(Expr value, FeelType type, String what) throws DmnRefusal {
    if (type.equals(FeelType.ANY)) {
      failIf(operators().expr(FeelOperation.IS_LIST, value), what + " is a list");
    } else if (type.kind() != FeelType.Kind.TEMPORAL) {
      failIf(
          Exprs.and(Exprs.hasValue(value), Exprs.not(type.test(value))),
          what + " is not " + type.words());
    }
    return new Term(value, type);
  }

  /** Lets the decision fail if a value is neither null nor one of the allowed values. */
  void restrict(Term value, Optional<XmlElement> allowed, String what) throws DmnRefusal {
    UnaryTests tests =
        allowed.isEmpty() || !reading().tableEngine().enforcesValues()
            ? UnaryTests.ANY
            : FeelTests.read(allowed.get().feel(), value, this);
    Optional<Cell> cell = tests.cell(value.type());
    Value constant = value.constant();
    if (tests.tests().isEmpty()
        || (constant != null && cell.isPresent() && cell.get().accepts(constant))) {
      return;
    }
    failIf(
        Exprs.and(Exprs.hasValue(value.expr()), Exprs.isNotTrue(tests.condition())),
        new FaultReason(what + " is not one of its allowed values", true));
  }

  /** Whether some values of a type cannot occur. */
  boolean hasRestrictions() {
    return hasRestrictions(faults);
  }

  static boolean hasRestrictions(Map<Expr, FaultReason> faults) {
    return faults.values().stream().anyMatch(FaultReason::isRestriction);
  }

  void failIf(Expr condition, String reason) throws DmnRefusal {
    failIf(condition, new FaultReason(reason, false));
  }

  void failIf(Expr condition, FaultReason reason) throws DmnRefusal {
    budget().check(condition);
    faults.putIfAbsent(condition, reason);
  }
}
