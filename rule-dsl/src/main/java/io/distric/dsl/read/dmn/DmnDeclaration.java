package io.distric.dsl.read.dmn;

import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.DmnSource;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.feel.DmnEngine;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Suggestion;
import java.util.List;
import java.util.Optional;

/** A declaration with its parsed file. Chooses its {@link Reading}. */
record DmnDeclaration(Decision decision, XmlElement root) {

  private static final String OR_STANDARD =
      "; or write engine \"standard\" in the declaration, for the results of the DMN standard";

  private DmnSource source() {
    return decision.dmn().orElseThrow();
  }

  /** Whether the declaration has the clause {@code engine}. */
  boolean namesEngine() {
    return source().engine().isPresent();
  }

  /** The engine that the declaration names, or else the file. */
  DmnEngine engine() {
    return source().engine().flatMap(DmnEngine::named).orElseGet(() -> Engines.of(root));
  }

  /**
   * Translates the file with the results of the standard, as far as the standard can read it. Empty
   * if the declaration names an engine, or the file is refused.
   */
  Optional<Translated> ignoringEngine() {
    return namesEngine()
        ? Optional.empty()
        : ofLevel7()
            .or(() -> attempt(Reading.of(DmnEngine.STANDARD)).filter(Translated::fits))
            .or(() -> attempt(Reading.mixed(engine())).filter(Translated::fits));
  }

  private Optional<Translated> ofLevel7() {
    return attempt(Reading.LEVEL_7).filter(it -> !it.translator().isExtended() && it.fits());
  }

  /** Translates the file. A stored catalog must load, so names such as {@code @type} are read. */
  Translated translate() throws DmnRefusal {
    try {
      return namesEngine() ? in(Reading.of(engine())) : followingEngine();
    } catch (DmnRefusal refusal) {
      Translated earlier =
          ofLevel7()
              .filter(_ -> !namesEngine() || engine() == DmnEngine.STANDARD)
              .orElseThrow(() -> refusal);
      return engine() == DmnEngine.STANDARD ? earlier : doubted(earlier, refusal);
    }
  }

  /**
   * A file without newer parts keeps its standard meaning, with a doubt, if the rules of its engine
   * refuse it, or let a sender supply the result of a decision.
   */
  private Translated followingEngine() throws DmnRefusal {
    Translated own;
    try {
      own = in(Reading.of(engine()));
    } catch (DmnRefusal refusal) {
      return doubted(standard().orElseThrow(() -> refusal), refusal);
    }
    return own.translator().hiddenDecisions().stream()
        .findFirst()
        .flatMap(
            name ->
                standard()
                    .map(it -> it.withDoubt(hiddenReason(name), hiddenHint(name) + OR_STANDARD)))
        .orElse(own);
  }

  /** Returns the standard meaning, if the file names an engine and has no newer parts. */
  Optional<Translated> standard() {
    return engine() == DmnEngine.STANDARD
        ? Optional.empty()
        : attempt(Reading.of(DmnEngine.STANDARD)).filter(it -> !it.translator().isExtended());
  }

  private Translated doubted(Translated standard, DmnRefusal refusal) {
    return standard.withDoubt(
        "it cannot be computed as %s does: %s"
            .formatted(engine().title(), refusal.placedIn(file())),
        refusal.hint() + OR_STANDARD);
  }

  String file() {
    return decision.from().orElse("");
  }

  /** Describes one of {@link Translator#hiddenDecisions}. */
  String hiddenReason(String name) {
    return "%s: in %s, '%s' is a field of the message, and not the result of a required decision"
        .formatted(file(), engine().title(), name);
  }

  String hiddenHint(String name) {
    return "read the decision by %s, which no input may share; if the field is meant, write inputs { \"%s\": … }"
        .formatted(
            engine() == DmnEngine.CAMUNDA_7 ? "the name of its output" : "its id or its variable",
            name);
  }

  private Optional<Translated> attempt(Reading reading) {
    try {
      return Optional.of(in(reading));
    } catch (DmnRefusal _) {
      return Optional.empty();
    }
  }

  private Translated in(Reading reading) throws DmnRefusal {
    Translator translator = new Translator(root, reading, decision.name(), source().inputs());
    Translator.Result result = translator.shownDecision(used(source().use()));
    for (Expr.Entry input : source().inputs()) {
      if (!translator.inputNames().contains(input.key())) {
        throw new DmnRefusal(
            DiagnosticCode.DMN_NAME,
            0,
            "there is no input '" + input.key() + "'",
            Suggestion.hint(input.key(), translator.inputNames()));
      }
    }
    return new Translated(translator, result, List.of());
  }

  private XmlElement used(Optional<String> use) throws DmnRefusal {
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
}
