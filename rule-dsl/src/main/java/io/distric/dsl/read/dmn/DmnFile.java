package io.distric.dsl.read.dmn;

import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.DmnSource;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.expand.DecisionReads;
import io.distric.dsl.expand.WrongResult;
import io.distric.dsl.feel.DmnEngine;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Diagnostics;
import io.distric.dsl.source.Span;
import io.distric.dsl.source.Suggestion;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Translates DMN files. A file that cannot be translated gives a diagnostic. Stateless. */
public final class DmnFile {
  private static final int WAYS_SHOWN_MAX = 5;

  private DmnFile() {}

  /**
   * Translates a declaration, if its file has been read. The checker reports the others.
   *
   * @param beside the files beside the rule file
   */
  public static Decision fill(
      Decision decision, Map<String, String> beside, Diagnostics diagnostics) {
    DmnSource source = decision.dmn().orElseThrow();
    String content = source.content().or(() -> decision.from().map(beside::get)).orElse(null);
    if (content == null) {
      return decision;
    }
    try {
      DmnSource.Translation translation = translation(decision, source, content, diagnostics);
      return decision.withDmn(
          new DmnSource(
              source.use(), source.inputs(), Optional.of(content), Optional.of(translation)));
    } catch (DmnRefusal e) {
      diagnostics.error(e.code(), decision.span(), "", placed(e, decision), e.hint());
      return decision;
    }
  }

  private static String placed(DmnRefusal refusal, Decision decision) {
    return decision.from().orElse("")
        + (refusal.line() > 0 ? ", line " + refusal.line() : "")
        + ": "
        + refusal.getMessage();
  }

  /** Whether the releases of engine level 7 refuse a decision. They ignore the engine of a file. */
  public static boolean isExtended(Decision decision) {
    DmnSource source = decision.dmn().orElseThrow();
    try {
      XmlElement root = root(source.content().orElse(""));
      Translator translator =
          new Translator(root, DmnEngine.STANDARD, decision.name(), source.inputs());
      translator.countAsLevel7();
      Expr value = valueOf(result(translator, root, source));
      return translator.isExtended() || translator.budget().parts(value) > DecisionReads.PARTS_MAX;
    } catch (DmnRefusal e) {
      return true;
    }
  }

  /**
   * A stored catalog must load. So a file that level 7 accepts keeps its standard meaning, with a
   * doubt, if the rules of its engine refuse it, or let a sender supply the result of a decision.
   */
  private static DmnSource.Translation translation(
      Decision decision, DmnSource source, String content, Diagnostics diagnostics)
      throws DmnRefusal {
    XmlElement root = root(content);
    DmnEngine engine = Engines.of(root);
    Translator own = new Translator(root, engine, decision.name(), source.inputs());
    Translator standard =
        new Translator(root, DmnEngine.STANDARD, decision.name(), source.inputs());
    Optional<Translator.Result> earlier =
        engine == DmnEngine.STANDARD ? Optional.empty() : ofLevel7(standard, root, source);
    Translator.Result result;
    try {
      result = result(own, root, source);
    } catch (DmnRefusal refusal) {
      String reason =
          "it cannot be computed as %s does: %s"
              .formatted(engine.title(), placed(refusal, decision));
      List<String> doubt = List.of(reason, refusal.hint());
      return translation(
          decision, standard, earlier.orElseThrow(() -> refusal), doubt, "", diagnostics);
    }
    if (earlier.isPresent() && !own.hiddenDecisions().isEmpty()) {
      List<String> doubt = hidden(decision, engine, own.hiddenDecisions().iterator().next());
      return translation(decision, standard, earlier.get(), doubt, "", diagnostics);
    }
    String change = earlier.map(it -> change(decision, own, it)).orElse("");
    return translation(decision, own, result, List.of(), change, diagnostics);
  }

  /** Returns the standard meaning, if the file has no part that level 7 refuses. */
  private static Optional<Translator.Result> ofLevel7(
      Translator standard, XmlElement root, DmnSource source) {
    try {
      return Optional.of(result(standard, root, source)).filter(_ -> !standard.isExtended());
    } catch (DmnRefusal _) {
      return Optional.empty();
    }
  }

  /** Returns the reason and the hint for one of {@link Translator#hiddenDecisions}. */
  private static List<String> hidden(Decision decision, DmnEngine engine, String name) {
    return List.of(
        "%s: in %s, '%s' is a field of the message, and not the result of a required decision"
            .formatted(decision.from().orElse(""), engine.title(), name),
        "read the decision by %s, which no input may share; if the field is meant, write inputs { \"%s\": … }"
            .formatted(
                engine == DmnEngine.CAMUNDA_7 ? "the name of its output" : "its id or its variable",
                name));
  }

  /** Says how the engine departs from the standard; empty if it does not, or that is intended. */
  private static String change(Decision decision, Translator own, Translator.Result standard) {
    List<String> ways = new ArrayList<>(own.departures().stream().limit(WAYS_SHOWN_MAX).toList());
    if (!own.engine().enforcesValues() && Names.hasRestrictions(standard.faults())) {
      ways.add("ignores lists of values");
    }
    return ways.isEmpty() || decision.comments().intends(DiagnosticCode.DMN_DEPARTURE.code())
        ? ""
        : "decision '%s' has other results than in the DMN standard and in earlier releases: %s %s"
            .formatted(decision.name(), own.engine().title(), String.join(", and ", ways));
  }

  private static Translator.Result result(Translator translator, XmlElement root, DmnSource source)
      throws DmnRefusal {
    Translator.Result result = translator.shownDecision(used(root, source.use()));
    for (Expr.Entry input : source.inputs()) {
      if (!translator.inputNames().contains(input.key())) {
        throw new DmnRefusal(
            DiagnosticCode.DMN_NAME,
            0,
            "there is no input '" + input.key() + "'",
            Suggestion.hint(input.key(), translator.inputNames()));
      }
    }
    return result;
  }

  private static DmnSource.Translation translation(
      Decision decision,
      Translator translator,
      Translator.Result result,
      List<String> doubt,
      String change,
      Diagnostics diagnostics) {
    List<Expr.Entry> inputs = decision.dmn().orElseThrow().inputs();
    for (String name : translator.hiddenDecisions()) {
      if (inputs.stream().noneMatch(it -> it.key().equals(name))) {
        List<String> texts = hidden(decision, translator.engine(), name);
        diagnostics.warning(
            DiagnosticCode.DMN_HIDDEN_DECISION,
            decision.span(),
            "",
            texts.getFirst(),
            texts.getLast());
      }
    }
    if (!change.isEmpty()) {
      diagnostics.warning(
          DiagnosticCode.DMN_DEPARTURE, decision.span(), "", change, WrongResult.CHANGE_HINT);
    }
    for (String overlap : translator.overlaps()) {
      diagnostics.warning(
          DiagnosticCode.DMN_OVERLAP,
          decision.span(),
          "",
          decision.from().orElse("") + ": " + overlap + ", but the hit policy is UNIQUE",
          "narrow one of the rules; for such messages, '" + decision.name() + "' is missing");
    }
    FeelType type = result.value().type();
    boolean known = type.isScalar() || type.kind() == FeelType.Kind.STRUCTURE;
    return new DmnSource.Translation(
        valueOf(result),
        withFaults(result, doubt, change),
        translator.tables(),
        translator.searchable(),
        known ? Optional.of(List.copyOf(type.fields().keySet())) : Optional.empty());
  }

  private static Expr valueOf(Translator.Result result) {
    Expr value = Exprs.orElse(result.value().expr(), Exprs.MISSING);
    return result.faults().isEmpty()
        ? value
        : Exprs.choice(Exprs.anyOf(List.copyOf(result.faults().keySet())), Exprs.MISSING, value);
  }

  private static XmlElement used(XmlElement root, Optional<String> use) throws DmnRefusal {
    List<XmlElement> all = root.all("decision");
    List<String> names = all.stream().map(XmlElement::label).toList();
    if (use.isEmpty() ? all.size() == 1 : names.contains(use.get())) {
      return all.get(use.map(names::indexOf).orElse(0));
    }
    throw new DmnRefusal(
        DiagnosticCode.DMN_NAME,
        0,
        use.map(it -> "there is no decision '" + it + "'").orElse("there are several decisions"),
        use.map(it -> Suggestion.hint(it, names))
            .orElse("name one, as in: use \"" + names.getLast() + "\""));
  }

  /**
   * The decisions of a file.
   *
   * @param names the DMN names of all decisions, in the order of the file
   * @param supported they have the names {@code d0}, {@code d1} and so on, their DMN names as
   *     titles, and the results {@link DmnSource#VALUE} and {@link DmnSource#FAULTS}
   * @param refused the place and the reason for each other decision, by its DMN name
   */
  public record Decisions(
      List<String> names, List<Decision> supported, Map<String, String> refused) {
    public Decisions {
      names = List.copyOf(names);
      supported = List.copyOf(supported);
      refused = Map.copyOf(refused);
    }
  }

  /**
   * Translates all decisions of a file, and reports an error for each refused one.
   *
   * @return no decisions if the whole file is refused
   */
  public static Decisions all(String content, Diagnostics diagnostics) {
    try {
      return all(root(content), content, diagnostics);
    } catch (DmnRefusal e) {
      report(e, String.valueOf(e.getMessage()), diagnostics);
      return new Decisions(List.of(), List.of(), Map.of());
    }
  }

  private static Decisions all(XmlElement root, String content, Diagnostics diagnostics) {
    Translator translator = new Translator(root, Engines.of(root), "dmn", List.of());
    List<XmlElement> elements = root.all("decision");
    List<Decision> supported = new ArrayList<>();
    Map<String, String> refused = new LinkedHashMap<>();
    for (XmlElement element : elements) {
      try {
        DmnSource source = source(element, content, translator);
        supported.add(
            source.declared("d" + supported.size(), element.label(), Optional.empty(), Span.NONE));
      } catch (DmnRefusal e) {
        refused.put(element.label(), "line " + e.line() + ": " + e.getMessage());
        report(e, naming(element.label(), String.valueOf(e.getMessage())), diagnostics);
      }
    }
    return new Decisions(elements.stream().map(XmlElement::label).toList(), supported, refused);
  }

  private static DmnSource source(XmlElement decision, String content, Translator translator)
      throws DmnRefusal {
    int tablesBefore = translator.tables().size();
    Expr value = withFaults(translator.attempt(decision), List.of(), "");
    List<Decision> tables = translator.tables().subList(tablesBefore, translator.tables().size());
    return new DmnSource(
        Optional.of(decision.label()),
        List.of(),
        Optional.of(content),
        Optional.of(new DmnSource.Translation(value, value, tables, List.of(), Optional.empty())));
  }

  /** The place of a refusal can be in a decision or knowledge model that the decision reads. */
  private static String naming(String decision, String problem) {
    String quoted = "'" + decision + "'";
    return problem.startsWith(quoted) || problem.startsWith("decision " + quoted)
        ? problem
        : "decision " + quoted + " needs " + problem;
  }

  private static void report(DmnRefusal refusal, String message, Diagnostics diagnostics) {
    int line = refusal.line();
    Span span = line > 0 ? new Span(line, 1, line, 2) : Span.NONE;
    diagnostics.error(refusal.code(), span, "", message, refusal.hint());
  }

  private static Expr withFaults(Translator.Result result, List<String> doubt, String change) {
    List<Expr> reasons = new ArrayList<>();
    result
        .faults()
        .forEach(
            (when, why) ->
                reasons.add(Exprs.choice(when, Exprs.literal(new Value.Text(why)), Exprs.NULL)));
    return new Expr.MapOf(
        List.of(
            new Expr.Entry(DmnSource.VALUE, result.value().expr()),
            new Expr.Entry(DmnSource.FAULTS, Exprs.list(reasons)),
            new Expr.Entry(WrongResult.DMN_CHANGE, Term.text(change).expr()),
            new Expr.Entry(
                WrongResult.DMN_DOUBT,
                Exprs.list(doubt.stream().map(it -> Term.text(it).expr()).toList()))),
        Span.NONE);
  }

  private static XmlElement root(String content) throws DmnRefusal {
    XmlElement root =
        XmlElement.read(content.startsWith("\uFEFF") ? content.substring(1) : content);
    root.requireFeel();
    Optional<XmlElement> imported = root.first("import");
    if (imported.isPresent()) {
      throw DmnRefusal.unsupported("an import", "move its contents into this file")
          .at(imported.get(), "'" + imported.get().label() + "'");
    }
    Set<String> names = new HashSet<>();
    for (XmlElement decision : root.all("decision")) {
      if (!names.add(decision.label())) {
        throw DmnRefusal.invalid("another decision has this name", "rename one")
            .at(decision, "decision '" + decision.label() + "'");
      }
    }
    if (names.isEmpty()) {
      throw DmnRefusal.invalid("the file has no decision", "add one");
    }
    return root;
  }
}
