package io.distric.dsl.read.dmn;

import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.DmnSource;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.expand.WrongResult;
import io.distric.dsl.feel.DmnEngine;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Diagnostics;
import io.distric.dsl.source.Span;
import io.distric.dsl.source.TextDecoder;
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
      DmnDeclaration declaration = new DmnDeclaration(decision, root(content));
      Translated translated = declaration.translate();
      String change = change(declaration, translated);
      warn(declaration, translated, change, diagnostics);
      return decision.withDmn(source.translated(content, translation(translated, change)));
    } catch (DmnRefusal e) {
      String message = e.placedIn(decision.from().orElse(""));
      diagnostics.error(e.code(), decision.span(), "", message, e.hint());
      return decision;
    }
  }

  /**
   * Translates a decision again, with the results of the standard in place of those of the engine
   * that its file names.
   *
   * @param decision a decision from {@link #fill}. It is returned as it is if it names its engine,
   *     or has no valid DMN file
   */
  public static Decision ignoringEngine(Decision decision) {
    Optional<String> content = decision.dmn().flatMap(DmnSource::content);
    if (content.isEmpty()) {
      return decision;
    }
    DmnSource source = decision.dmn().orElseThrow();
    try {
      return declaration(decision)
          .ignoringEngine()
          .map(it -> decision.withDmn(source.translated(content.get(), translation(it, ""))))
          .orElse(decision);
    } catch (DmnRefusal _) {
      return decision;
    }
  }

  /**
   * Says how the usual results of a decision differ from those of {@link #ignoringEngine}.
   *
   * @return empty only if no message can get another result
   */
  public static Optional<String> difference(Decision decision) {
    if (decision.dmn().flatMap(DmnSource::content).isEmpty()) {
      return Optional.empty();
    }
    try {
      DmnDeclaration declaration = declaration(decision);
      Translated usual = declaration.translate();
      return declaration
          .ignoringEngine()
          .filter(standard -> !translation(standard, "").equals(translation(usual, "")))
          .map(_ -> difference(usual));
    } catch (DmnRefusal e) {
      return Optional.of("check refuses it: " + e.placedIn(decision.from().orElse("")));
    }
  }

  private static String difference(Translated usual) {
    if (!usual.doubt().isEmpty()) {
      return "check refuses it (R291): " + usual.doubt().getFirst();
    }
    DmnEngine engine = usual.reading().engine();
    if (engine == DmnEngine.STANDARD) {
      return "some cells or expressions are computed in another way";
    }
    return engine.title()
        + " "
        + usual.translator().departures().stream()
            .findFirst()
            .orElse("decides on types, lists of values and expressions in place of the standard");
  }

  private static DmnDeclaration declaration(Decision decision) throws DmnRefusal {
    return new DmnDeclaration(
        decision, root(decision.dmn().flatMap(DmnSource::content).orElse("")));
  }

  /** Says how the engine departs from the standard; empty if it does not, or that is intended. */
  private static String change(DmnDeclaration declaration, Translated own) {
    Decision decision = declaration.decision();
    DmnEngine engine = own.reading().engine();
    if (engine == DmnEngine.STANDARD
        || declaration.namesEngine()
        || decision.comments().intends(DiagnosticCode.DMN_DEPARTURE.code())) {
      return "";
    }
    Optional<Translated> standard = declaration.standard();
    if (standard.isEmpty()) {
      return "";
    }
    List<String> ways =
        new ArrayList<>(own.translator().departures().stream().limit(WAYS_SHOWN_MAX).toList());
    if (!engine.enforcesValues() && Names.hasRestrictions(standard.get().result().faults())) {
      ways.add("ignores lists of values");
    }
    return ways.isEmpty()
        ? ""
        : "decision '%s' has other results than in the DMN standard: %s %s"
            .formatted(decision.name(), engine.title(), String.join(", and ", ways));
  }

  private static void warn(
      DmnDeclaration declaration, Translated translated, String change, Diagnostics diagnostics) {
    Decision decision = declaration.decision();
    List<Expr.Entry> inputs = decision.dmn().orElseThrow().inputs();
    for (String name : translated.translator().hiddenDecisions()) {
      if (inputs.stream().noneMatch(it -> it.key().equals(name))) {
        diagnostics.warning(
            DiagnosticCode.DMN_HIDDEN_DECISION,
            decision.span(),
            "",
            declaration.hiddenReason(name),
            declaration.hiddenHint(name));
      }
    }
    if (!change.isEmpty()) {
      diagnostics.warning(
          DiagnosticCode.DMN_DEPARTURE, decision.span(), "", change, WrongResult.CHANGE_HINT);
    }
    DiagnosticCode code = DiagnosticCode.DMN_OVERLAP;
    if (decision.comments().intends(code.code())) {
      return;
    }
    for (String overlap : translated.translator().overlaps()) {
      diagnostics.warning(
          code,
          decision.span(),
          "",
          declaration.file() + ": " + overlap + ", but the hit policy is UNIQUE",
          code.unlessIntended(
              "narrow one of the rules; for such messages, '" + decision.name() + "' fails"));
    }
  }

  private static DmnSource.Translation translation(Translated translated, String change) {
    FeelType type = translated.result().value().type();
    boolean known = type.isScalar() || type.kind() == FeelType.Kind.STRUCTURE;
    return new DmnSource.Translation(
        translated.value(),
        withFaults(translated.result(), translated.doubt(), change),
        translated.translator().tables(),
        translated.translator().searchable(),
        known ? Optional.of(List.copyOf(type.fields().keySet())) : Optional.empty());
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
   * @param engine the engine to follow in place of the one that the file names
   * @return no decisions if the whole file is refused
   */
  public static Decisions all(String content, Optional<DmnEngine> engine, Diagnostics diagnostics) {
    try {
      XmlElement root = root(content);
      return all(root, engine.orElseGet(() -> Engines.of(root)), content, diagnostics);
    } catch (DmnRefusal e) {
      report(e, String.valueOf(e.getMessage()), diagnostics);
      return new Decisions(List.of(), List.of(), Map.of());
    }
  }

  private static Decisions all(
      XmlElement root, DmnEngine engine, String content, Diagnostics diagnostics) {
    Translator translator = new Translator(root, Reading.of(engine), "dmn", List.of());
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
        report(e, naming(element.label(), e), diagnostics);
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
        Optional.empty(),
        List.of(),
        Optional.of(content),
        Optional.of(new DmnSource.Translation(value, value, tables, List.of(), Optional.empty())));
  }

  /** The place of a refusal can be in a decision or knowledge model that the decision reads. */
  private static String naming(String decision, DmnRefusal refusal) {
    return (refusal.isIn(decision) ? "" : "decision '" + decision + "' needs ")
        + refusal.getMessage();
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
                reasons.add(
                    Exprs.choice(when, Exprs.literal(new Value.Text(why.text())), Exprs.NULL)));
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
    XmlElement root = XmlElement.read(TextDecoder.withoutMark(content));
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
