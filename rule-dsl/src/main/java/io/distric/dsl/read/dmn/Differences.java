package io.distric.dsl.read.dmn;

import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.expand.ExpressionRewriter;
import io.distric.dsl.feel.DmnEngine;
import io.distric.dsl.feel.FeelCall;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Compares two translations of a decision. Only their expressions and tables decide whether they
 * differ, so that no difference is missed. The notes of the translators supply the words.
 */
record Differences(Translated earlier, Translated today) {

  /** The phrase for a difference that has no other one. */
  static final String UNNAMED = "some cells or expressions are computed in another way";

  private static final int PHRASES_MAX = 5;

  /** Returns a phrase for each change of the results. Empty if all results are the same. */
  List<String> phrases() {
    Set<String> phrases = new LinkedHashSet<>();
    if (earlier.doubt().isEmpty() && !today.doubt().isEmpty()) {
      phrases.add("check refuses it (R291): " + today.doubt().getFirst());
    }
    if (!areSame()) {
      phrases.addAll(described());
    }
    return phrases.stream().limit(PHRASES_MAX).toList();
  }

  private boolean areSame() {
    Map<String, List<?>> tables = tables(today);
    // An engine also computes the required decisions that are not read. Only their faults count.
    return neutral(earlier.result().value().expr()).equals(neutral(today.result().value().expr()))
        && faults(earlier).equals(faults(today))
        && tables.entrySet().containsAll(tables(earlier).entrySet());
  }

  private static Set<Expr> faults(Translated translated) {
    return translated.result().faults().keySet().stream()
        .map(Differences::neutral)
        .collect(Collectors.toSet());
  }

  /** The values of the columns are arguments in the expressions that call the tables. */
  private static Map<String, List<?>> tables(Translated translated) {
    return translated.translator().tables().stream()
        .collect(
            Collectors.toMap(
                Decision::name,
                it ->
                    List.of(
                        it.when().stream().map(Decision.Column::type).toList(),
                        it.hit(),
                        it.rows()),
                List::of));
  }

  /** Removes the engine from the operations that all engines compute in the same way. */
  private static Expr neutral(Expr expr) {
    Expr copy = ExpressionRewriter.parts(expr, Differences::neutral);
    if (!(copy instanceof Expr.Call call)) {
      return copy;
    }
    String function =
        FeelCall.named(call.function())
            .filter(it -> !it.operation().dependsOnEngine())
            .map(it -> new FeelCall(it.operation(), DmnEngine.STANDARD, it.keepsZones()).function())
            .orElse(call.function());
    return new Expr.Call(function, call.arguments(), call.span());
  }

  private Collection<String> described() {
    DmnEngine engine = today.reading().engine();
    Set<String> phrases = new LinkedHashSet<>();
    for (String way : only(today.translator().departures(), earlier.translator().departures())) {
      phrases.add(engine.title() + " " + way);
    }
    Collection<FaultReason> before = earlier.result().faults().values();
    Collection<FaultReason> after = today.result().faults().values();
    only(before, after).forEach(reason -> phrases.add(dropped(reason, engine)));
    phrases.addAll(only(today.translator().traits(), earlier.translator().traits()));
    only(after, before).forEach(reason -> phrases.add(added(reason)));
    if (phrases.isEmpty()) {
      phrases.add(
          engine == DmnEngine.STANDARD
              ? UNNAMED
              : engine.title() + " computes some cells or expressions in another way");
    }
    return phrases;
  }

  private static <T> List<T> only(Collection<T> some, Collection<T> others) {
    return some.stream().filter(it -> !others.contains(it)).toList();
  }

  private static String dropped(FaultReason reason, DmnEngine engine) {
    if (reason.kind() == FaultReason.Kind.RESTRICTION && !engine.enforcesValues()) {
      return engine.title() + " ignores lists of values";
    }
    return engine.isCamunda() && reason.kind() == FaultReason.Kind.MISMATCH
        ? otherTypes(engine)
        : "it does not fail if " + reason.text();
  }

  private static String added(FaultReason reason) {
    return reason.kind() == FaultReason.Kind.NOT_CONVERTED
        ? otherTypes(DmnEngine.CAMUNDA_7)
        : "it fails if " + reason.text();
  }

  private static String otherTypes(DmnEngine engine) {
    return engine.title()
        + (engine == DmnEngine.CAMUNDA_7 ? " converts or accepts" : " accepts")
        + " values of other types";
  }
}
