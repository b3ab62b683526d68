package io.distric.dsl.explain;

import io.distric.dsl.value.Functions;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import io.distric.dsl.value.Value.Fields;
import io.distric.dsl.value.Value.Items;
import io.distric.dsl.value.Value.Num;
import io.distric.dsl.value.Value.Text;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Explanations as JSON. */
public final class ExplanationJson {

  private ExplanationJson() {}

  /**
   * Writes only matching rules and near misses. This keeps the result small for large catalogs.
   *
   * @param nearMax maximum number of near misses
   */
  public static String brief(List<Explanation> explained, int nearMax) {
    List<Explanation> near = Explainer.nearMisses(explained).stream().limit(nearMax).toList();
    return text(explained.stream().filter(e -> e.matched() || near.contains(e)).toList());
  }

  /** Writes all explanations in their order, and the ids of near misses. */
  public static String text(List<Explanation> explained) {
    return text(explained, Map.of());
  }

  /** Writes all explanations with their {@link Explainer#details details}. */
  public static String text(List<Explanation> explained, Map<String, RuleDetails> details) {
    LinkedHashMap<String, Value> whole = new LinkedHashMap<>();
    whole.put(
        "rules",
        new Items(explained.stream().<Value>map(e -> of(e, details.get(e.ruleId()))).toList()));
    whole.put(
        "near_misses",
        new Items(
            Explainer.nearMisses(explained).stream()
                .<Value>map(e -> new Text(e.ruleId()))
                .toList()));
    return Json.text(new Fields(whole));
  }

  private static Fields of(Explanation explanation, @Nullable RuleDetails details) {
    LinkedHashMap<String, Value> fields = new LinkedHashMap<>();
    fields.put("rule_id", new Text(explanation.ruleId()));
    fields.put("matched", Value.Bool.of(explanation.matched()));
    fields.put("outcome", new Text(explanation.outcome().name().toLowerCase(Locale.ROOT)));
    fields.put("reason", new Text(explanation.reason()));
    if (!explanation.condition().isEmpty()) {
      fields.put("condition", new Text(explanation.condition()));
    }
    LinkedHashMap<String, Value> values = new LinkedHashMap<>();
    List<Value> missing = new ArrayList<>();
    for (Explanation.Seen seen : explanation.values()) {
      if (seen.value() instanceof Value.Missing) {
        missing.add(new Text(seen.name()));
      } else {
        values.put(seen.name(), json(seen.value()));
      }
    }
    fields.put("values", new Fields(values));
    if (!missing.isEmpty()) {
      fields.put("missing", new Items(missing));
    }
    if (!explanation.shares().isEmpty()) {
      fields.put(
          "shares", new Items(explanation.shares().stream().map(ExplanationJson::of).toList()));
    }
    fields.put("conditions_held", Num.of(explanation.held()));
    fields.put("conditions_failed", Num.of(explanation.failed()));
    if (explanation.span().line() > 0) {
      fields.put("line", Num.of(explanation.span().line()));
      fields.put("column", Num.of(explanation.span().column()));
    }
    if (details != null) {
      fields.put("title", new Text(details.title()));
      fields.put("shadow", Value.Bool.of(details.shadow()));
      if (details.clauses() != null) {
        fields.put(
            "clauses", new Items(details.clauses().stream().map(ExplanationJson::of).toList()));
      }
    }
    return new Fields(fields);
  }

  private static Value of(RuleDetails.Clause clause) {
    LinkedHashMap<String, Value> fields = new LinkedHashMap<>();
    fields.put("parts", new Items(clause.parts().stream().map(ExplanationJson::of).toList()));
    fields.put("prevents", Value.Bool.of(clause.prevents()));
    return new Fields(fields);
  }

  private static Value of(RuleDetails.Part part) {
    LinkedHashMap<String, Value> fields = new LinkedHashMap<>();
    fields.put("text", new Text(part.text()));
    if (part.value() != null) {
      fields.put("value", new Text(part.value()));
    }
    return new Fields(fields);
  }

  private static Value of(Explanation.Share share) {
    LinkedHashMap<String, Value> fields = new LinkedHashMap<>();
    fields.put("score", new Text(share.score()));
    fields.put("points", share.points() instanceof Num ? share.points() : Num.of(0));
    fields.put("total", share.total());
    return new Fields(fields);
  }

  /** JSON has no timestamps and durations, so these become texts. */
  private static Value json(Value value) {
    return value instanceof Value.Time || value instanceof Value.Length
        ? Functions.text(value)
        : value;
  }
}
