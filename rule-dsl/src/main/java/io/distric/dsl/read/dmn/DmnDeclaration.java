package io.distric.dsl.read.dmn;

import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.DmnSource;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.feel.DmnEngine;
import io.distric.dsl.meaning.Meaning;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Suggestion;
import java.util.List;
import java.util.Optional;

/** A declaration with its parsed file. Chooses the {@link Reading} that a meaning gives it. */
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
   * Translates the file as a release does. A file that the release refuses gets today's meaning.
   */
  Translated translate(Meaning meaning) throws DmnRefusal {
    if (namesEngine() || meaning == Meaning.CURRENT) {
      return current();
    }
    Optional<Translated> earlier = meaning == Meaning.LEVEL_8 ? ofLevel8() : keepingLevel7();
    return earlier.isPresent() ? earlier.get() : current();
  }

  /** Returns the translation of level 7, if that release accepts the file. */
  Optional<Translated> ofLevel7() {
    return attempt(Reading.LEVEL_7).filter(it -> !it.translator().isExtended() && it.fits());
  }

  /** Returns the translation of level 8, if that release accepts the file. */
  Optional<Translated> ofLevel8() {
    try {
      return Optional.of(followingEngine(Meaning.LEVEL_8));
    } catch (DmnRefusal _) {
      return Optional.empty();
    }
  }

  /** Each further reading keeps less of level 7, and accepts other files. */
  private Optional<Translated> keepingLevel7() {
    return ofLevel7()
        .or(() -> fitting(DmnEngine.STANDARD, Meaning.LEVEL_7))
        .or(() -> fitting(DmnEngine.STANDARD, Meaning.CURRENT))
        .or(() -> fitting(engine(), Meaning.LEVEL_7));
  }

  private Optional<Translated> fitting(DmnEngine engine, Meaning meaning) {
    return attempt(Reading.of(engine, meaning)).filter(Translated::fits);
  }

  /** A stored catalog must load. Only level 7 reads some names, such as {@code @type}. */
  private Translated current() throws DmnRefusal {
    try {
      return namesEngine()
          ? in(Reading.of(engine(), Meaning.CURRENT))
          : followingEngine(Meaning.CURRENT);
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
  private Translated followingEngine(Meaning meaning) throws DmnRefusal {
    Translated own;
    try {
      own = in(Reading.of(engine(), meaning));
    } catch (DmnRefusal refusal) {
      return doubted(standard(meaning).orElseThrow(() -> refusal), refusal);
    }
    return own.translator().hiddenDecisions().stream()
        .findFirst()
        .flatMap(
            name ->
                standard(meaning)
                    .map(it -> it.withDoubt(hiddenReason(name), hiddenHint(name) + OR_STANDARD)))
        .orElse(own);
  }

  /** Returns the standard meaning, if the file names an engine and has no newer parts. */
  Optional<Translated> standard(Meaning meaning) {
    return engine() == DmnEngine.STANDARD
        ? Optional.empty()
        : attempt(Reading.of(DmnEngine.STANDARD, meaning))
            .filter(it -> !it.translator().isExtended());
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

  Optional<Translated> attempt(Reading reading) {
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
