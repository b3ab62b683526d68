package io.distric.verticle.catalog;

import io.distric.catalog.ActiveCatalog;
import io.distric.catalog.CatalogReference;
import io.distric.codec.JsonText;
import io.distric.dsl.editor.Document;
import io.distric.dsl.editor.ModelSymbols;
import io.distric.dsl.editor.StructuredFile;
import io.distric.dsl.editor.TextLines;
import io.distric.dsl.editor.TextRange;
import io.distric.dsl.editor.Workspace;
import io.distric.dsl.editor.assist.Completer;
import io.distric.dsl.editor.assist.Hovers;
import io.distric.dsl.editor.assist.Proposal;
import io.distric.dsl.task.TaskDescription;
import io.distric.dsl.task.TaskDescriptions;
import io.distric.dsl.value.Value;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.JsonBody;
import io.distric.verticle.route.Routes;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The route with the completion and the hover text of the language server. Thread-safe. */
final class EditorRoute implements Routes {

  private static final int BODY_BYTES_MAX = 2 << 20;
  private static final Set<String> KEYS = Set.of("text", "offset");
  private static final String DRAFT = "draft.distric";
  private static final Set<String> BUILT_IN =
      TaskDescriptions.ALL.stream().map(TaskDescription::type).collect(Collectors.toSet());

  private final CatalogReference catalogs;
  private final Supplier<List<TaskDescription>> tasks;
  private final BlockingReads reads;

  /** The names in the active catalog. Collecting them takes time in proportion to its size. */
  private volatile @Nullable Declared declared;

  private record Declared(long version, StructuredFile names) {}

  /**
   * Creates the route.
   *
   * @param tasks returns the task types that workers offer
   */
  EditorRoute(
      CatalogReference catalogs, Supplier<List<TaskDescription>> tasks, BlockingReads reads) {
    this.catalogs = catalogs;
    this.tasks = tasks;
    this.reads = reads;
  }

  @Override
  public void bind(Handlers handlers) {
    handlers.on(
        "assistEditor", call -> JsonBody.read(call, BODY_BYTES_MAX, KEYS, reads, this::assist));
  }

  private JsonText assist(JsonBody body) {
    Map<String, Value> fields = body.fields().fields();
    if (!(fields.get("text") instanceof Value.Text(String text))) {
      throw RefusedException.badParameter("the body needs \"text\", a text", "text");
    }
    int offset = offset(new String(body.json("offset"), StandardCharsets.UTF_8), text.length());
    Workspace workspace =
        new Workspace(
            Map.of(DRAFT, new Document(text)), Map.of("the catalog", names()), tasks.get());
    Completer.Completion completion = Completer.complete(workspace, DRAFT, offset, BUILT_IN);
    JsonText out = new JsonText(4096).object();
    range(out.name("completion").object(), completion.replaced()).name("proposals").list();
    completion.proposals().forEach(proposal -> write(out, proposal));
    out.endList().endObject();
    Hovers.at(workspace, DRAFT, offset)
        .ifPresent(
            hover -> {
              range(out.name("hover").object(), hover.place());
              out.name("markdown").text(hover.markdown()).endObject();
            });
    return out.endObject();
  }

  private static int offset(String json, int length) {
    if (json.matches("\\d{1,9}") && Integer.parseInt(json) <= length) {
      return Integer.parseInt(json);
    }
    throw RefusedException.badParameter(
        "the body needs \"offset\", a number from 0 to " + length, "offset");
  }

  private StructuredFile names() {
    ActiveCatalog catalog = catalogs.get();
    Declared known = declared;
    if (known == null || known.version() != catalog.version()) {
      var symbols = ModelSymbols.of(catalog.model(), new TextLines(""));
      known =
          new Declared(catalog.version(), new StructuredFile(symbols, List.of(), catalog.model()));
      declared = known;
    }
    return known.names();
  }

  private static JsonText range(JsonText out, TextRange range) {
    return out.name("from").number(range.start()).name("to").number(range.end());
  }

  private static void write(JsonText out, Proposal proposal) {
    out.object().name("label").text(proposal.label());
    out.name("kind").text(proposal.kind().name().toLowerCase(Locale.ROOT));
    out.name("detail").text(proposal.detail()).name("markdown").text(proposal.doc());
    out.name("snippet").text(proposal.insert()).endObject();
  }
}
