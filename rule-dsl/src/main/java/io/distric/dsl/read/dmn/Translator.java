package io.distric.dsl.read.dmn;

import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.DmnSource;
import io.distric.dsl.ast.Expr;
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
  private static final List<String> NO_LOGIC =
      List.of(
          "description",
          "extensionElements",
          "question",
          "allowedAnswers",
          "variable",
          "informationRequirement",
          "knowledgeRequirement",
          "authorityRequirement",
          "supportedObjective",
          "impactedPerformanceIndicator",
          "decisionMaker",
          "decisionOwner",
          "usingProcess",
          "usingTask",
          "formalParameter");

  private final XmlElement root;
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

  /**
   * A translated decision.
   *
   * @param faults the conditions under which it fails, each with its reason
   */
  record Result(Term value, Map<Expr, String> faults) {}

  /**
   * Prepares the translation.
   *
   * @param prefix begins the names of the tables
   * @param given the inputs that are not fields of the message
   */
  Translator(XmlElement root, String prefix, List<Expr.Entry> given) {
    this.root = root;
    this.prefix = prefix;
    this.types = new ItemTypes(root.all("itemDefinition"));
    given.forEach(entry -> inputs.put(entry.key(), entry.value()));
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
    return prefix + "/" + decision.label();
  }

  /** Translates a decision. A refusal removes its tables, so that other decisions can follow. */
  Result attempt(XmlElement decision) throws DmnRefusal {
    int tablesBefore = tables.size();
    int translatedBefore = translated.size();
    try {
      return decision(decision);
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
      Map<Expr, String> faults = new LinkedHashMap<>();
      Names names = begin(decision, faults, faults);
      XmlElement logic = logic(decision);
      Term value =
          logic.name().equals("decisionTable")
              ? new DmnTable(logic, names).translate()
              : literal(logic, names);
      // Editors declare the type of one element for a table that gives a list.
      if (!value.is(FeelType.Kind.LIST) || !logic.name().equals("decisionTable")) {
        String what = "the result of '" + decision.label() + "'";
        value = types.conform(value, decision.variableType(), what, names);
      }
      budget.check(
          Exprs.list(List.of(value.expr(), Exprs.list(List.copyOf(names.faults().keySet())))));
      open.remove(decision);
      Result result = new Result(value, names.faults());
      results.put(decision, result);
      translated.add(decision);
      return result;
    } catch (DmnRefusal e) {
      throw e.at(decision, "decision '" + decision.label() + "'");
    }
  }

  /** Inserts the expression of a business knowledge model. */
  Term call(XmlElement model, List<Term> arguments, Names caller) throws DmnRefusal {
    XmlElement function = model.first("encapsulatedLogic").orElse(model);
    List<XmlElement> parameters = function.all("formalParameter");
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
      Term value = literal(logic(function), names);
      open.remove(model);
      return value;
    } catch (DmnRefusal e) {
      throw e.at(model, "knowledge model '" + model.label() + "'");
    }
  }

  private Term literal(XmlElement logic, Names names) throws DmnRefusal {
    try {
      if (!logic.name().equals("literalExpression")) {
        throw DmnRefusal.unsupported("'" + logic.name() + "'", "write a literal expression");
      }
      Term value = FeelParser.read(logic.feel(), names);
      return types.conform(value, logic.attribute("typeRef"), "the expression", names);
    } catch (DmnRefusal e) {
      throw e.at(logic, "'" + names.owner().label() + "'");
    }
  }

  private static XmlElement logic(XmlElement owner) throws DmnRefusal {
    return owner.children().stream()
        .filter(it -> !NO_LOGIC.contains(it.name()))
        .findFirst()
        .orElseThrow(() -> DmnRefusal.invalid("it has no logic", "add a table or an expression"));
  }

  private Names begin(XmlElement owner, Map<Expr, String> faults, Map<Expr, String> wholeFaults)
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
      List<String> names = new ArrayList<>(namesOf(other));
      if (!declaresInputs()) {
        other.all("decisionTable").stream()
            .flatMap(table -> table.all("output").stream())
            .forEach(output -> names.add(output.attribute("name")));
      }
      for (String name : names.stream().filter(it -> !it.isEmpty()).distinct().toList()) {
        XmlElement before = required.put(name, other);
        if (before != null && before.name().equals("decision") && !before.equals(other)) {
          throw DmnRefusal.invalid("it requires two results '" + name + "'", "rename one");
        }
      }
    }
    return new Names(this, owner, new LinkedHashMap<>(), required, faults, wholeFaults);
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
    String other = element.first("variable").map(XmlElement::label).orElse(element.attribute("id"));
    return element.name().equals("inputData") && element.first("variable").isEmpty()
        ? List.of()
        : List.of(element.label(), other);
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

  Term input(String name, String typeRef, Names names) throws DmnRefusal {
    inputsRead.add(name);
    Term value = new Term(inputs.getOrDefault(name, Exprs.field(name)), FeelType.ANY);
    return types.conform(value, typeRef, "input '" + name + "'", names);
  }
}
