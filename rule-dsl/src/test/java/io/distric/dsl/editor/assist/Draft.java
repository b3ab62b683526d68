package io.distric.dsl.editor.assist;

import io.distric.dsl.ast.Commented;
import io.distric.dsl.ast.Declared;
import io.distric.dsl.ast.Header;
import io.distric.dsl.ast.Model;
import io.distric.dsl.check.Checker;
import io.distric.dsl.editor.Document;
import io.distric.dsl.editor.StructuredFile;
import io.distric.dsl.editor.Workspace;
import io.distric.dsl.print.FileFormat;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.Severity;
import io.distric.dsl.source.SourceText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** A text with a bar at the cursor, which can use the declarations of a small catalog. */
record Draft(String text) {

  static final String CATALOG =
      """
      // Orders.
      schema P { card: string, user: { id: string }, items: list<{ sku: string }> }
      connection bank { url "https://bank.example" }
      table blocked key card live
      table rates key country rows [{ country: "DE", tax: 19 }]
      window daily { on P key card over day sum spent: 1 }
      decision fee { when { card: string } then { cents: int } hit first row any => 1 }
      const LIMIT = 5
      workflow order {
        key input.id
        labels { customer: input.customer }
        task pay: http.post { connection: "bank", path: "/a", body: { sum: 1 } }
          with { locality: require(customer: "a") }
          undo { task refund: acme.refund }
        wait answer: signal("ok", "not-ok") after pay with {
          payload: { yes: "boolean", "note?": "string", by: { fields: { level: "enum('a', 'b')" } } }
        }
        switch route: input.kind after answer { case 1 { wait pause: 1h } }
        workflow ship: shop.parcel after route
        workflow ask: survey after ship with { detached: true }
        on failure { compensate }
        output { total: 1 }
        state { total: 1 }
      }
      workflow "shop.parcel" { wait arrival: signal("parcel.arrived") output { days: 2 } }
      workflow survey { wait rating: signal("rated") }
      rule scored { add risk 5 emit "seen" { card: card } reply { verdict: "allow" } }
      """;

  private static final Model MODEL = read(CATALOG).model();
  private static final Document DOCUMENT = new Document(CATALOG);

  Completer.Completion complete() {
    return complete(Map.of("catalog", DOCUMENT), Map.of());
  }

  Completer.Completion completeWithYaml() {
    SourceText yaml = new SourceText("a.yaml", FileFormat.YAML.print(MODEL));
    Model model = new SourceReader().read(yaml).model();
    return complete(Map.of(), Map.of("a.yaml", StructuredFile.of(yaml, model)));
  }

  private Completer.Completion complete(
      Map<String, Document> documents, Map<String, StructuredFile> others) {
    Map<String, Document> all = new HashMap<>(documents);
    all.put("draft", new Document(text.replace("|", "")));
    return Completer.complete(
        new Workspace(all, others, List.of()), "draft", text.indexOf('|'), Set.of());
  }

  Set<String> labels() {
    return new TreeSet<>(complete().proposals().stream().map(Proposal::label).toList());
  }

  /** Returns what the reader or the checker finds in the draft, with a text at the cursor. */
  List<Diagnostic> check(String inserted) {
    ReadResult read = read(text.replace("|", inserted));
    if (read.hasErrors()) {
      return read.diagnostics();
    }
    List<Commented<?>> items = new ArrayList<>();
    for (Model model : List.of(MODEL, read.model())) {
      for (Declared declared : model.declarations()) {
        if (declared instanceof Declared.Item it) {
          items.add(it.item());
        }
      }
    }
    List<String> own = read.model().declarations().stream().map(Declared::name).toList();
    return Checker.check(
        Model.of(Header.NONE, MODEL.constants(), List.of(), items),
        (_, id) -> own.contains(id) ? Optional.of("a.distric") : Optional.empty());
  }

  /** Whether a text causes no error, and none of some warnings. */
  boolean accepts(String inserted, Predicate<Diagnostic> warnings) {
    return check(inserted).stream().noneMatch(warnings.or(it -> it.severity() == Severity.ERROR));
  }

  private static ReadResult read(String text) {
    return new SourceReader().read(new SourceText("a.distric", text));
  }
}
