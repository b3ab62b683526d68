package io.distric.dsl.read.dmn;

import io.distric.dsl.feel.CamundaTypes;
import io.distric.dsl.feel.DmnEngine;
import io.distric.dsl.feel.FeelOperation;
import io.distric.dsl.feel.Temporals;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The types of a DMN file. */
record ItemTypes(List<XmlElement> definitions) {
  private static final int NESTING_MAX = 64;

  private static final Map<String, FeelType> OF_CAMUNDA =
      Map.of(
          "string", FeelType.STRING,
          "boolean", FeelType.BOOLEAN,
          "integer", FeelType.NUMBER,
          "long", FeelType.NUMBER,
          "double", FeelType.NUMBER,
          "date", FeelType.temporal(Temporals.DATE_AND_TIME));

  /** As {@link #conform}, for the places at which Camunda 7 converts a value to its type. */
  Term convert(Term value, String typeRef, String what, Names names) throws DmnRefusal {
    String name = typeRef.toLowerCase(Locale.ROOT);
    FeelType type = OF_CAMUNDA.get(name);
    if (names.engine().isCamunda() && names.reading().isMixed() && value.is(FeelType.Kind.ANY)) {
      FeelType checked = name.equals("number") ? FeelType.NUMBER : type;
      if (checked != null && checked.isScalar()) {
        return names.require(value.expr(), checked, what);
      }
    }
    if (names.engine() != DmnEngine.CAMUNDA_7 || type == null) {
      return conform(value, typeRef, what, names);
    }
    boolean whole = name.equals("integer") || name.equals("long");
    if (value.is(FeelType.Kind.NULL) || (value.type().equals(type) && !whole)) {
      return value;
    }
    boolean spellsDate = value.is(FeelType.Kind.TEMPORAL) && type.equals(FeelType.STRING);
    Term target = Term.text(spellsDate ? CamundaTypes.TEMPORAL_AS_STRING : name);
    Term converted = names.operators().call(FeelOperation.TO_CAMUNDA_TYPE, type, value, target);
    if (converted.constant() == null || converted.is(FeelType.Kind.NULL)) {
      names.failIf(
          Exprs.and(Exprs.hasValue(value.expr()), Exprs.isNull(converted.expr())),
          what + " is not of the type " + name);
    }
    return converted;
  }

  /** Gives a value a declared type. If only a message shows that it does not fit, that fails. */
  Term conform(Term value, String typeRef, String what, Names names) throws DmnRefusal {
    if (names.engine().isCamunda()) {
      return value;
    }
    // DMN 1.1 has prefixes, as in feel:number.
    String name = typeRef.substring(typeRef.lastIndexOf(':') + 1);
    for (XmlElement definition : definitions) {
      if (definition.attribute("name").equals(name)) {
        return conform(value, definition, what, names);
      }
    }
    FeelType type = builtIn(name);
    // Level 7 has one type for all dates, times and durations.
    boolean isPlain = type.kind() == FeelType.Kind.TEMPORAL && names.reading().onlyLevel7();
    return conform(value, isPlain ? FeelType.TEMPORAL : type, what, names);
  }

  private Term conform(Term value, XmlElement definition, String what, Names names)
      throws DmnRefusal {
    if (definition.attribute("isCollection").equals("true")) {
      return conform(value, FeelType.LIST, what, names);
    }
    names.budget().enter(NESTING_MAX);
    Term typed =
        definition.first("itemComponent").isPresent()
            ? structure(value, definition, what, names)
            : conform(value, definition.textOf("typeRef"), what, names);
    if (!typed.is(FeelType.Kind.TEMPORAL)) {
      names.restrict(typed, definition.first("allowedValues"), what);
      names.restrict(typed, definition.first("typeConstraint"), what);
    }
    names.budget().leave();
    return typed;
  }

  private Term structure(Term value, XmlElement definition, String what, Names names)
      throws DmnRefusal {
    if (value.is(FeelType.Kind.NULL)) {
      return value;
    }
    FeelType type = FeelType.structure(new LinkedHashMap<>(value.type().fields()));
    boolean known = value.is(FeelType.Kind.STRUCTURE);
    if (!known) {
      conform(value, type, what, names);
    }
    for (XmlElement component : definition.all("itemComponent")) {
      String name = component.attribute("name");
      FeelType given = value.type().fields().get(name);
      if (known && given == null) {
        throw DmnRefusal.invalid(what + " has no field '" + name + "'", "correct its typeRef");
      }
      Term field = new Term(Exprs.member(value.expr(), name), given == null ? FeelType.ANY : given);
      String place = "field '" + name + "' of " + what;
      type.fields().put(name, conform(field, component, place, names).type());
    }
    return new Term(value.expr(), type);
  }

  private static Term conform(Term value, FeelType type, String what, Names names)
      throws DmnRefusal {
    if (value.is(FeelType.Kind.ANY)) {
      return names.require(value.expr(), type, what);
    }
    if (value.is(FeelType.Kind.STRING) && type.kind() == FeelType.Kind.TEMPORAL) {
      return names.usable(new Term(value.expr(), type), what);
    }
    if (value.is(type.kind()) || value.is(FeelType.Kind.NULL) || type.equals(FeelType.ANY)) {
      return value;
    }
    throw DmnRefusal.invalid(
        "%s is %s, but its type is %s".formatted(what, value.type().words(), type.words()),
        "correct its typeRef");
  }

  private static FeelType builtIn(String name) throws DmnRefusal {
    return switch (name.toLowerCase(Locale.ROOT).replace(" ", "")) {
      case "number", "integer", "long", "double", "decimal" -> FeelType.NUMBER;
      case "string" -> FeelType.STRING;
      case "boolean" -> FeelType.BOOLEAN;
      case "", "any", "context" -> FeelType.ANY;
      case "list" -> FeelType.LIST;
      case "date" -> FeelType.temporal(Temporals.DATE);
      case "time" -> FeelType.temporal(Temporals.TIME);
      case "datetime", "dateandtime" -> FeelType.temporal(Temporals.DATE_AND_TIME);
      case "daytimeduration", "daysandtimeduration" -> FeelType.temporal(Temporals.DAYS_AND_TIME);
      case "yearmonthduration", "yearsandmonthsduration" ->
          FeelType.temporal(Temporals.YEARS_AND_MONTHS);
      default -> throw DmnRefusal.unsupported("the type '" + name + "'", "declare it in this file");
    };
  }
}
