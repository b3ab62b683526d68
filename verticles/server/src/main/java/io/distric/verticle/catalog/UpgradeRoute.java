package io.distric.verticle.catalog;

import io.distric.catalog.change.CatalogChange;
import io.distric.catalog.change.CatalogOutcome.Done;
import io.distric.catalog.change.UpgradeEntry;
import io.distric.codec.JsonText;
import io.distric.dsl.source.SourceText;
import io.distric.verticle.http.HttpResponses;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.Parameters;
import io.distric.verticle.route.Routes;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** The route that lists what the upgrade changes in a catalog, and finishes it with files. */
record UpgradeRoute(CatalogWrites writes, long bodyBytesMax, UploadBudget budget)
    implements Routes {

  /** Maximum number of listed entries. The count includes all. */
  private static final int ENTRIES_SHOWN = 1_000;

  @Override
  public void bind(Handlers handlers) {
    handlers.on("upgradeCatalog", this::upgrade);
  }

  private void upgrade(Call call) {
    Set<String> accepted = Set.copyOf(call.request().params().getAll("accept"));
    boolean all = Parameters.flag(call.request(), "accept_all");
    CatalogBody.read(
        call,
        bodyBytesMax,
        budget,
        source -> {
          List<SourceText> sources = source.text().isBlank() ? List.of() : List.of(source);
          CatalogChange.Upgrade change = new CatalogChange.Upgrade(sources, accepted, all);
          writes.apply(call, change, done -> answer(change, done));
        });
  }

  private static Consumer<Call> answer(CatalogChange.Upgrade change, Done done) {
    JsonText out = new JsonText(1024).object();
    CatalogJson.outcome(out, done);
    out.name("open").number(done.upgraded() ? 0 : change.open(done.entries()).size());
    out.name("entries").list();
    List<UpgradeEntry> openFirst =
        done.entries().stream()
            .sorted(Comparator.comparing(change::accepts))
            .limit(ENTRIES_SHOWN)
            .toList();
    for (UpgradeEntry entry : openFirst) {
      out.object();
      out.name("name").text(entry.name());
      if (!entry.code().isEmpty()) {
        out.name("code").text(entry.code());
      }
      out.name("message").text(entry.message());
      out.name("remedy").text(entry.remedy());
      out.name("accepted").bool(change.accepts(entry));
      out.endObject();
    }
    out.endList().endObject();
    return call -> HttpResponses.json(call.request(), 200, out);
  }
}
