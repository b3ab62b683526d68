package io.distric.verticle.cli.catalog;

import io.distric.api.ProblemCode;
import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.Declared;
import io.distric.dsl.ast.Model;
import io.distric.dsl.print.ModelPrinter;
import io.distric.dsl.print.TableJson;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.DiagnosticText;
import io.distric.verticle.cli.session.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Converts a rule file to JSON for a {@link Bundle}. Each declaration gets its own line, so that
 * errors from the node can show its position in the original file.
 */
final class RuleLanguageToJson {

  /** Position of lines that belong to no declaration. */
  private static final Span TOP = new Span(1, 1, 1, 1);

  private final StringBuilder text = new StringBuilder();
  private final List<Span> places = new ArrayList<>();

  private final List<Optional<ConvertedItem>> items = new ArrayList<>();

  private RuleLanguageToJson() {}

  static Bundle.Piece of(SourceText source) throws CliException {
    ReadResult result = new SourceReader().read(source);
    if (result.hasErrors()) {
      throw CliException.withDiagnostics(
          ProblemCode.RULES_REFUSED.code() + ": " + source.name() + " has errors",
          ExitCode.FAILED,
          result.diagnostics().stream().map(DiagnosticText::json).toList());
    }
    RuleLanguageToJson piece = new RuleLanguageToJson();
    piece.model(result.model());
    return new Bundle.Piece(
        source, piece.text.toString(), piece.places, piece.items, result.diagnostics());
  }

  private void model(Model model) {
    line("{", TOP);
    String comma = "";
    for (Map.Entry<String, Value> section :
        ModelPrinter.model(model.withTables(List.of())).fields().entrySet()) {
      List<Declared> declared = declared(model, section.getKey());
      String start = comma + key(section.getKey());
      switch (section.getValue()) {
        case Value.Items(var all) -> {
          List<String> texts =
              IntStream.range(0, all.size())
                  .mapToObj(i -> json(declared.get(i), all.get(i)))
                  .toList();
          block(start + "[", texts, declared, "]");
        }
        case Value.Fields fields -> {
          List<String> members = new ArrayList<>();
          fields.fields().forEach((name, value) -> members.add(key(name) + Json.text(value)));
          block(start + "{", members, declared, "}");
        }
        default -> line(start + Json.text(section.getValue()), TOP);
      }
      comma = ",";
    }
    if (!model.tables().isEmpty()) {
      List<String> tables =
          model.tables().stream()
              .map(table -> TableJson.of(table.withComments(table.comments().intentions())))
              .toList();
      block(comma + key("tables") + "[", tables, declared(model, "tables"), "]");
    }
    line("}", TOP);
  }

  /** The node needs the comments that call a mistake intended, and gets no others. */
  private static String json(Declared declared, Value bare) {
    if (declared instanceof Declared.Item it && !it.item().comments().intentions().isEmpty()) {
      return Json.text(
          ModelPrinter.declaration(it.item().withComments(it.item().comments().intentions())));
    }
    return Json.text(bare);
  }

  private static String key(String name) {
    return Json.text(new Value.Text(name)) + ":";
  }

  /** Writes declarations, each on a line of its own. */
  private void block(String begin, List<String> declarations, List<Declared> declared, String end) {
    line(begin, TOP);
    for (int i = 0; i < declarations.size(); i++) {
      line(declarations.get(i) + (i + 1 < declarations.size() ? "," : ""), declared.get(i).span());
      items.set(items.size() - 1, ConvertedItem.of(declared.get(i), declarations.get(i)));
    }
    line(end, TOP);
  }

  private void line(String line, Span place) {
    text.append(line).append('\n');
    places.add(place);
    items.add(Optional.empty());
  }

  private static List<Declared> declared(Model model, String section) {
    return DeclarationKind.ofSection(section).map(model::declarations).orElse(List.of());
  }
}
