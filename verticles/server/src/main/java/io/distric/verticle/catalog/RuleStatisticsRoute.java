package io.distric.verticle.catalog;

import io.distric.api.ProblemCode;
import io.distric.catalog.CatalogReference;
import io.distric.codec.JsonText;
import io.distric.dsl.ast.Rule;
import io.distric.protocol.RuleUse;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.PageJson;
import io.distric.verticle.route.Parameters;
import io.distric.verticle.route.Routes;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Route that says how often each rule has matched in the whole cluster. Thread-safe. */
record RuleStatisticsRoute(RuleUses uses, CatalogReference catalogs, BlockingReads threads)
    implements Routes {

  @Override
  public void bind(Handlers handlers) {
    handlers.on("listRuleStatistics", this::list);
  }

  private void list(Call call) {
    String only = call.request().getParam("rule");
    String after = Parameters.after(call.request());
    int limit = Parameters.pageLimit(call.request());
    threads.json(call, () -> page(only, after, limit));
  }

  private JsonText page(@Nullable String only, String after, int limit)
      throws InterruptedException {
    List<Rule> rules =
        catalogs.get().model().rules().stream()
            .filter(rule -> only == null ? rule.id().compareTo(after) > 0 : rule.id().equals(only))
            .sorted(Comparator.comparing(Rule::id))
            .limit(limit + 1L)
            .toList();
    if (only != null && rules.isEmpty()) {
      throw new RefusedException(
          ProblemCode.ITEM_NOT_FOUND.problem("the catalog has no rule '" + only + "'"));
    }
    RuleUses.Sums sums =
        uses.sum(new RuleUse.Query(rules.stream().map(Rule::id).toList(), only != null));
    JsonText out = new JsonText(4096).object().name("missing_coordinators").texts(sums.missing());
    return PageJson.end(
        out,
        "rules",
        IntStream.range(0, rules.size()).boxed(),
        limit,
        i -> write(out, rules.get(i), sums.uses().get(i)),
        i -> rules.get(i).id());
  }

  private static void write(JsonText out, Rule rule, RuleUse use) {
    out.object().name("id").text(rule.id()).name("shadow").bool(rule.shadow());
    out.name("matches").number(use.matches());
    if (use.matches() > 0) {
      out.name("last_match").time(use.lastMatch());
    }
    if (!use.examples().isEmpty()) {
      out.name("examples").list();
      use.examples().forEach(example -> write(out, example));
      out.endList();
    }
    out.endObject();
  }

  private static void write(JsonText out, RuleUse.Example example) {
    out.object().name("message_id").text(example.messageId()).name("at").time(example.time());
    byte[] message = example.message();
    if (message != null) {
      out.name("message").raw(message);
    }
    out.endObject();
  }
}
