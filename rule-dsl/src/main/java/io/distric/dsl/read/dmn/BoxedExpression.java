package io.distric.dsl.read.dmn;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Translates the logic of a decision, of a knowledge model, or of a part of one. */
record BoxedExpression(XmlElement logic, Names names) {
  private static final int NESTING_MAX = 64;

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
          "formalParameter",
          "parameter");

  /** Returns the expression that an element contains. */
  static XmlElement logicOf(XmlElement owner) throws DmnRefusal {
    return find(owner)
        .orElseThrow(() -> DmnRefusal.invalid("it has no logic", "add a table or an expression"));
  }

  private static Optional<XmlElement> find(XmlElement owner) {
    return owner.children().stream().filter(it -> !NO_LOGIC.contains(it.name())).findFirst();
  }

  /** Gives the value of an expression the type of its variable. */
  static Term typed(Term value, XmlElement logic, String typeRef, String what, Names names)
      throws DmnRefusal {
    // Editors declare the type of one element for a table that gives a list.
    return value.is(FeelType.Kind.LIST) && logic.name().equals("decisionTable")
        ? value
        : names.translator().types().conform(value, typeRef, what, names);
  }

  Term translate() throws DmnRefusal {
    try {
      Term value =
          logic.name().equals("literalExpression") ? FeelParser.read(logic.feel(), names) : boxed();
      return typed(value, logic, logic.attribute("typeRef"), "the expression", names);
    } catch (DmnRefusal e) {
      throw e.in(names.owner(), logic, "'" + names.owner().label() + "'");
    }
  }

  private Term boxed() throws DmnRefusal {
    names.translator().markExtended();
    names.budget().enter(NESTING_MAX);
    Term value =
        switch (logic.name()) {
          case "decisionTable" -> new DmnTable(logic, names).translate().value();
          case "context" -> context();
          case "invocation" -> invocation();
          case "list" -> list();
          default ->
              throw DmnRefusal.unsupported(
                  "'" + logic.name() + "'", "write a table, a context or a literal expression");
        };
    names.budget().leave();
    names.budget().check(value.expr());
    return value;
  }

  /** An entry reads the entries above it. One without a name is the result. */
  private Term context() throws DmnRefusal {
    Map<String, Term> fields = new LinkedHashMap<>();
    Names inner = names;
    for (XmlElement entry : logic.all("contextEntry")) {
      XmlElement part = logicOf(entry);
      Term value = new BoxedExpression(part, inner).translate();
      String name = entry.first("variable").map(it -> it.attribute("name")).orElse("");
      if (name.isEmpty()) {
        return value;
      }
      value = typed(value, part, entry.variableType(), "entry '" + name + "'", inner);
      if (fields.put(name, value) != null) {
        throw DmnRefusal.invalid("two entries have the name '" + name + "'", "rename one");
      }
      inner = inner.with(name, value);
    }
    return Term.structure(fields);
  }

  private Term invocation() throws DmnRefusal {
    String name = logic.first("literalExpression").orElse(logic).feel();
    if (!names.isFunction(name)) {
      throw DmnRefusal.unsupported(
          "an invocation of '" + name + "'", "invoke a required knowledge model");
    }
    Map<String, Term> bound = new LinkedHashMap<>();
    for (XmlElement binding : logic.all("binding")) {
      Optional<XmlElement> part = find(binding);
      bound.put(
          binding.first("parameter").map(XmlElement::label).orElse(""),
          part.isEmpty() ? Term.NULL : new BoxedExpression(part.get(), names).translate());
    }
    return names.call(name, bound);
  }

  private Term list() throws DmnRefusal {
    List<Term> elements = new ArrayList<>();
    for (XmlElement part : logic.children()) {
      if (!NO_LOGIC.contains(part.name())) {
        elements.add(new BoxedExpression(part, names).translate());
      }
    }
    return Term.list(elements, names);
  }
}
