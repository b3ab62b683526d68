package io.distric.dsl.read.dmn;

import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.DmnSource;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.feel.DmnEngine;
import io.distric.dsl.feel.FeelOperation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Translates the decisions of one file, each with those that it reads. Confined to one thread. */
final class Translator {
  private static final int NESTING_MAX = 64;

  private final XmlElement root;
  private final Reading reading;
  private final DmnEngine engine;
  private final String prefix;
  private final ItemTypes types;
  private final Budget budget = new Budget();
  private final Map<String, Expr> inputs = new HashMap<>();
  private final Set<String> inputsRead = new LinkedHashSet<>();
  private final List<Decision> tables = new ArrayList<>();
  private final List<Decision> searchable = new ArrayList<>();
  private final List<String> overlaps = new ArrayList<>();
  private final IdentityHashMap<XmlElement, Result> results = new IdentityHashMap<>();
  private final List<XmlElement> translated = new ArrayList<>();
  private final IdentityHashMap<XmlElement, Boolean> open = new IdentityHashMap<>();
  private final Set<String> hiddenDecisions = new LinkedHashSet<>();
  private final Set<String> departures = new LinkedHashSet<>();
  private boolean extended;
  private boolean hasZonedTimes;

  /**
   * A translated decision.
   *
   * @param faults the conditions under which it fails, each with its reason
   * @param assignments those of all decisions that it needs and its own, in the order of evaluation
   */
  record Result(Term value, Map<Expr, FaultReason> faults, Set<Assignment> assignments) {}

  /**
   * Prepares the translation.
   *
   * @param prefix begins the names of the tables
   * @param given the inputs that are not fields of the message
   */
  Translator(XmlElement root, Reading reading, String prefix, List<Expr.Entry> given) {
    this.root = root;
    this.reading = reading;
    this.engine = reading.engine();
    this.extended =
        reading.onlyLevel7()
            ? root.attribute(XmlElement.OWN_NAMESPACE).equals(XmlElement.SHORT_NAMESPACE)
            : root.attributes().containsValue(XmlElement.SHORT_NAMESPACE);
    this.prefix = prefix;
    this.types = new ItemTypes(root.all("itemDefinition"));
    given.forEach(entry -> inputs.put(entry.key(), entry.value()));
  }

  Reading reading() {
    return reading;
  }

  DmnEngine engine() {
    return engine;
  }

  /** Notes a part that the releases of engine level 7 refuse. */
  void markExtended() {
    extended = true;
  }

  /** Notes an expression that can give a time with a zone. Call it before its operation. */
  void markZonedTimes() {
    hasZonedTimes = true;
  }

  /** Whether the expressions so far can give a time with a zone. */
  boolean hasZonedTimes() {
    return hasZonedTimes;
  }

  /** Translates a decision whose result leaves the file. */
  Result shownDecision(XmlElement decision) throws DmnRefusal {
    Result result = decision(decision);
    FeelType type = result.value().type();
    if (!hasZonedTimes || type.isScalar()) {
      return result;
    }
    Term shown = new Operators(this).call(FeelOperation.SHOWN_TIMES, type, result.value());
    return new Result(shown, result.faults(), result.assignments());
  }

  /** Says in which ways the engine departs from the standard meaning of this file. */
  Set<String> departures() {
    return departures;
  }

  boolean isExtended() {
    return extended;
  }

  /** The names that mean a field of the message, although a required decision has them too. */
  Set<String> hiddenDecisions() {
    return hiddenDecisions;
  }

  Budget budget() {
    return budget;
  }

  ItemTypes types() {
    return types;
  }

  List<Decision> tables() {
    return tables;
  }

  /** See {@link DmnSource.Translation#searchable}. */
  List<Decision> searchable() {
    return searchable;
  }

  /** Describes rules that overlap although their table is UNIQUE. */
  List<String> overlaps() {
    return overlaps;
  }

  /** The inputs that the file declares, or that the translated decisions read. */
  List<String> inputNames() {
    return Stream.concat(inputsRead.stream(), root.all("inputData").stream().map(XmlElement::label))
        .distinct()
        .toList();
  }

  String tableName(XmlElement decision) {
    String name = prefix + "/" + decision.label();
    // A context or a knowledge model can add several tables.
    return tables.stream().anyMatch(it -> it.name().equals(name))
        ? name + "/" + tables.size()
        : name;
  }

  /** Translates a decision. A refusal removes its tables, so that other decisions can follow. */
  Result attempt(XmlElement decision) throws DmnRefusal {
    int tablesBefore = tables.size();
    int translatedBefore = translated.size();
    try {
      return shownDecision(decision);
    } catch (DmnRefusal e) {
      tables.subList(tablesBefore, tables.size()).clear();
      while (translated.size() > translatedBefore) {
        results.remove(translated.removeLast());
      }
      open.clear();
      budget.leaveAll();
      throw e;
    }
  }

  Result decision(XmlElement decision) throws DmnRefusal {
    Result known = results.get(decision);
    if (known != null) {
      return known;
    }
    try {
      Map<Expr, FaultReason> faults = new LinkedHashMap<>();
      Names names = begin(decision, faults, faults);
      Set<Assignment> assignments = evaluateRequired(decision, faults);
      TableResults.Decided decided = decided(decision, names);
      Term value = decided.value();
      assignments.add(decided.assignment());
      budget.check(Exprs.list(List.of(value.expr(), Exprs.list(List.copyOf(faults.keySet())))));
      open.remove(decision);
      Result result = new Result(value, faults, assignments);
      results.put(decision, result);
      translated.add(decision);
      return result;
    } catch (DmnRefusal e) {
      throw e.in(decision, decision, "decision '" + decision.label() + "'");
    }
  }

  /** Engines evaluate all required decisions, so one that is not read can fail too. */
  private Set<Assignment> evaluateRequired(XmlElement decision, Map<Expr, FaultReason> faults)
      throws DmnRefusal {
    Set<Assignment> assignments = new LinkedHashSet<>();
    for (XmlElement other : requiredDecisions(decision)) {
      if (engine == DmnEngine.FLOWABLE) {
        throw DmnRefusal.unsupported(
            "a required decision in a file of Flowable", "pass its outputs as inputs");
      }
      if (engine != DmnEngine.STANDARD) {
        budget.enter(NESTING_MAX);
        Result result = decision(other);
        budget.leave();
        faults.putAll(result.faults());
        assignments.addAll(result.assignments());
      }
    }
    return assignments;
  }

  private TableResults.Decided decided(XmlElement decision, Names names) throws DmnRefusal {
    XmlElement logic = BoxedExpression.logicOf(decision);
    String what = "the result of '" + decision.label() + "'";
    if (logic.name().equals("decisionTable")) {
      TableResults.Decided table = new DmnTable(logic, names).translate();
      return new TableResults.Decided(
          BoxedExpression.typed(table.value(), logic, decision.variableType(), what, names),
          table.assignment());
    }
    Term computed = new BoxedExpression(logic, names).translate();
    Term value = types.convert(computed, decision.variableType(), what, names);
    return new TableResults.Decided(
        value, (name, before) -> name.equals(variableOf(decision)) ? value : before);
  }

  static List<XmlElement> parametersOf(XmlElement model) {
    return model.first("encapsulatedLogic").orElse(model).all("formalParameter");
  }

  /** Inserts the expression of a business knowledge model. */
  Term call(XmlElement model, List<Term> arguments, Names caller) throws DmnRefusal {
    XmlElement function = model.first("encapsulatedLogic").orElse(model);
    List<XmlElement> parameters = parametersOf(model);
    if (parameters.size() != arguments.size()) {
      throw DmnRefusal.invalid(
          "'%s' needs %s arguments".formatted(model.label(), parameters.size()),
          "correct the call");
    }
    try {
      if (!List.of("", "FEEL").contains(function.attribute("kind"))) {
        throw DmnRefusal.unsupported("a function in Java or PMML", "write it in FEEL");
      }
      Names names = begin(model, caller.faults(), caller.wholeFaults());
      for (int i = 0; i < arguments.size(); i++) {
        XmlElement it = parameters.get(i);
        String what = "parameter '" + it.label() + "'";
        names =
            names.with(
                it.label(), types.conform(arguments.get(i), it.attribute("typeRef"), what, names));
      }
      Term value = new BoxedExpression(BoxedExpression.logicOf(function), names).translate();
      open.remove(model);
      return value;
    } catch (DmnRefusal e) {
      throw e.at(model, "knowledge model '" + model.label() + "'");
    }
  }

  private Names begin(
      XmlElement owner, Map<Expr, FaultReason> faults, Map<Expr, FaultReason> wholeFaults)
      throws DmnRefusal {
    if (open.put(owner, true) != null) {
      throw DmnRefusal.unsupported("reading itself", "remove the cycle");
    }
    Map<String, XmlElement> required = new LinkedHashMap<>();
    if (owner.name().equals("decision")) {
      for (XmlElement input : root.all("inputData")) {
        namesOf(input).forEach(name -> required.put(name, input));
      }
    }
    for (XmlElement other : requirements(owner)) {
      List<String> names = visibleNames(other);
      for (String name : names.stream().filter(it -> !it.isEmpty()).distinct().toList()) {
        XmlElement before = required.put(name, other);
        if (before != null && before.name().equals("decision") && !before.equals(other)) {
          throw DmnRefusal.invalid("it requires two results '" + name + "'", "rename one");
        }
      }
    }
    return new Names(this, owner, new LinkedHashMap<>(), required, faults, wholeFaults);
  }

  /** The names under which a decision reads an element that it requires. */
  private List<String> visibleNames(XmlElement other) {
    if (!engine.isCamunda() || !other.name().equals("decision")) {
      return standardNames(other);
    }
    if (reading.isMixed()) {
      List<String> names = engine == DmnEngine.CAMUNDA_8 ? standardNames(other) : namesOf(other);
      return names.stream().filter(it -> !inputs.containsKey(it)).toList();
    }
    return engine == DmnEngine.CAMUNDA_8 ? List.of(variableOf(other)) : List.of();
  }

  private List<String> standardNames(XmlElement other) {
    List<String> names = new ArrayList<>(namesOf(other));
    if (!declaresInputs()) {
      other.all("decisionTable").stream()
          .flatMap(table -> table.all("output").stream())
          .forEach(output -> names.add(output.attribute("name")));
    }
    return names;
  }

  private List<XmlElement> requiredDecisions(XmlElement owner) throws DmnRefusal {
    return requirements(owner).stream().filter(it -> it.name().equals("decision")).toList();
  }

  private List<XmlElement> requirements(XmlElement owner) throws DmnRefusal {
    List<XmlElement> found = new ArrayList<>();
    for (XmlElement link :
        owner.children().stream().flatMap(it -> it.children().stream()).toList()) {
      if (link.name().equals("requiredKnowledge")
          || (link.name().equals("requiredDecision") && isInformation(owner, link))) {
        String href = link.attribute("href");
        String id = href.substring(href.indexOf('#') + 1);
        found.add(
            root.children().stream()
                .filter(it -> it.attribute("id").equals(id))
                .findFirst()
                .orElseThrow(
                    () ->
                        DmnRefusal.invalid(
                            "it requires '" + href + "', which is missing", "add it")));
      }
    }
    return found;
  }

  private static boolean isInformation(XmlElement owner, XmlElement link) {
    return owner.all("informationRequirement").stream()
        .anyMatch(it -> it.children().contains(link));
  }

  /** The names under which expressions read an element. Without a variable, its id is one. */
  static List<String> namesOf(XmlElement element) {
    return element.name().equals("inputData") && element.first("variable").isEmpty()
        ? List.of()
        : List.of(element.label(), variableOf(element));
  }

  private static String variableOf(XmlElement element) {
    return element.first("variable").map(XmlElement::label).orElse(element.attribute("id"));
  }

  private boolean declaresInputs() {
    return root.all("inputData").stream().anyMatch(it -> it.first("variable").isPresent());
  }

  /** In a file that declares no inputs, each unknown name in a decision is one. */
  boolean mayBeInput(String name, XmlElement reader) {
    return reader.name().equals("decision")
        && !declaresInputs()
        && !name.equals("cellInput")
        && otherResults(reader).noneMatch(name::equals);
  }

  /** Some engines let a decision read the results of decisions that it requires indirectly. */
  private Stream<String> otherResults(XmlElement reader) {
    if (reader.all("informationRequirement").stream()
        .allMatch(it -> it.all("requiredDecision").isEmpty())) {
      return Stream.empty();
    }
    return root.all("decision").stream()
        .filter(it -> !it.equals(reader))
        .flatMap(
            it ->
                Stream.concat(
                    namesOf(it).stream(),
                    it.all("decisionTable").stream()
                        .flatMap(table -> table.all("output").stream())
                        .map(output -> output.attribute("name"))));
  }

  /**
   * Reads a variable of Camunda: an output of a required decision, or else a field of the message.
   * An output without a value is null, so that no sender can supply it, unless it is also an input.
   */
  Term variable(String name, XmlElement reader) throws DmnRefusal {
    inputsRead.add(name);
    Set<Assignment> assignments = new LinkedHashSet<>();
    boolean namesDecision = false;
    for (XmlElement other : requiredDecisions(reader)) {
      namesDecision |= standardNames(other).contains(name) || other.attribute("id").equals(name);
      if (engine == DmnEngine.CAMUNDA_7) {
        assignments.addAll(decision(other).assignments());
      }
    }
    Term unset = new Term(Exprs.NULL, FeelType.ANY);
    Term output = assigned(name, unset, assignments);
    boolean isInput =
        inputs.containsKey(name)
            || (!namesDecision
                && root.all("inputData").stream().anyMatch(it -> namesOf(it).contains(name)));
    if (!isInput && !output.equals(unset)) {
      return output;
    }
    if (namesDecision) {
      hiddenDecisions.add(name);
    }
    Term field = new Term(inputs.getOrDefault(name, Exprs.field(name)), FeelType.ANY);
    return assigned(name, field, assignments);
  }

  private static Term assigned(String name, Term before, Set<Assignment> assignments)
      throws DmnRefusal {
    Term value = before;
    for (Assignment assignment : assignments) {
      value = assignment.after(name, value);
    }
    return value;
  }

  Term input(String name, String typeRef, Names names) throws DmnRefusal {
    inputsRead.add(name);
    Term value = new Term(inputs.getOrDefault(name, Exprs.field(name)), FeelType.ANY);
    return types.conform(value, typeRef, "input '" + name + "'", names);
  }
}
