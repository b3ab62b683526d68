package io.distric.verticle.cli.catalog;

import io.distric.api.ProblemCode;
import io.distric.catalog.change.UpgradeEntry;
import io.distric.catalog.item.DeclaredItems;
import io.distric.catalog.item.DslLanguage;
import io.distric.client.ProblemException;
import io.distric.client.json.JsonMap;
import io.distric.client.model.CatalogChange;
import io.distric.config.NodeConfig;
import io.distric.dsl.ast.Dialects;
import io.distric.dsl.print.FileFormat;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.DiagnosticPrinter;
import io.distric.dsl.source.Mistakes;
import io.distric.dsl.source.Severity;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.source.Span;
import io.distric.verticle.cli.client.ClientErrors;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.DiagnosticText;
import io.distric.verticle.cli.session.ExitCode;
import io.vertx.core.json.JsonObject;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Several rule files, combined into one YAML text for a request. Each file is a YAML document.
 * Files of the rule language are converted to JSON, which is valid YAML.
 *
 * @param text the YAML text
 * @param files the files, by the number of their first line in the text
 */
record Bundle(String text, TreeMap<Integer, Piece> files) {

  private static final String BORDER = "---\n";

  /** The name that a node gives to the text. */
  private static final String BODY = "body.yaml";

  private static final Pattern POSITION = Pattern.compile(Pattern.quote(BODY) + ":(\\d+:\\d+:)? ");

  /** Combines files. Throws an exception if a file of the rule language has errors. */
  static Bundle of(List<SourceText> sources) throws CliException {
    StringBuilder text = new StringBuilder();
    TreeMap<Integer, Piece> files = new TreeMap<>();
    int line = 1;
    for (SourceText source : sources) {
      Piece piece =
          needsJson(source)
              ? RuleLanguageToJson.of(source)
              : new Piece(source, asYaml(source), List.of(), List.of(), List.of());
      String part = piece.text().endsWith("\n") ? piece.text() : piece.text() + "\n";
      files.put(line + 1, piece);
      text.append(BORDER).append(part);
      line += 1 + (int) part.lines().count();
    }
    return new Bundle(text.toString(), files);
  }

  /** JSON can be indented with tabs, but YAML cannot. The texts in JSON contain no tabs. */
  private static String asYaml(SourceText source) {
    boolean json = FileFormat.ofFile(source.name()).equals(Optional.of(FileFormat.JSON));
    return json ? source.text().replace('\t', ' ') : source.text();
  }

  /** Returns the warnings that a node cannot give, because it gets converted files. */
  List<JsonObject> warnings() {
    return files.values().stream()
        .flatMap(piece -> piece.warnings().stream())
        .map(DiagnosticText::json)
        .toList();
  }

  /** Makes a request with this text. The errors in a refusal get their places in the files. */
  CatalogChange send(Supplier<CatalogChange> request) throws CliException {
    try {
      return request.get();
    } catch (ProblemException refused) {
      CliException e = ClientErrors.of(refused);
      List<JsonObject> placed = e.diagnostics().stream().map(this::withOriginalPosition).toList();
      throw CliException.withDiagnostics(
          withoutPositions(String.valueOf(e.getMessage())), e.exitCode(), placed);
    }
  }

  /** Whether a converted file has mistakes, which a node may not see. */
  boolean hasMistakes() {
    return files.values().stream()
        .flatMap(it -> it.warnings().stream())
        .anyMatch(Mistakes::isMistake);
  }

  /** Throws an exception if such a mistake is in an item that a dry run changes. */
  void refuseMistakes(CatalogChange preview) throws CliException {
    if (!hasMistakes()) {
      return;
    }
    Set<String> changed = new HashSet<>();
    preview
        .changes()
        .forEach(it -> changed.add(it.json().text("kind") + "/" + it.json().text("id")));
    JsonMap counts = preview.json().object("counts");
    // The answer lists only the first changes.
    boolean all = counts.number("created") + counts.number("updated") > changed.size();
    DeclaredItems declared = read(files.values().stream().filter(it -> !it.warnings().isEmpty()));
    List<JsonObject> errors =
        declared.diagnostics().stream()
            .filter(Mistakes::isMistake)
            .filter(
                it ->
                    declared
                        .at(it)
                        .filter(key -> all || changed.contains(key.kind().word() + "/" + key.id()))
                        .isPresent())
            .map(it -> DiagnosticText.json(Mistakes.asError(it)))
            .toList();
    if (!errors.isEmpty()) {
      throw CliException.withDiagnostics(
          ProblemCode.RULES_REFUSED.code()
              + ": "
              + errors.getFirst().getString("file")
              + " has errors",
          ExitCode.FAILED,
          errors);
    }
  }

  /** Returns the mistakes that the reader finds. A stored value may not show them. */
  List<UpgradeEntry> mistakes() {
    DeclaredItems declared = read(files.values().stream());
    return declared.diagnostics().stream()
        .filter(Mistakes::isMistake)
        .flatMap(
            it ->
                declared.at(it).stream()
                    .map(
                        key ->
                            new UpgradeEntry(
                                key.kind().word(), key.id(), it.code(), it.message(), it.hint())))
        .toList();
  }

  private static DeclaredItems read(Stream<Piece> pieces) {
    return DeclaredItems.read(
        pieces.map(Piece::source).toList(),
        new DslLanguage(NodeConfig.defaults().ingest(), Dialects.NONE));
  }

  /** Also converts YAML if its tables have rows in other files, which the node cannot read. */
  private static boolean needsJson(SourceText source) {
    return FileFormat.ofFile(source.name()).filter(s -> s == FileFormat.DSL).isPresent()
        || !source.beside().isEmpty();
  }

  /** Replaces the position in the YAML text by the position in the original file. */
  JsonObject withOriginalPosition(JsonObject diagnostic) {
    int line = diagnostic.getInteger("line", 0);
    Map.Entry<Integer, Piece> file = files.floorEntry(line);
    // Diagnostics of items that are not in this request have positions in the stored catalog.
    if (file == null || !diagnostic.getString("file", BODY).equals(BODY)) {
      return diagnostic;
    }
    int offset = line - file.getKey();
    Piece piece = file.getValue();
    JsonObject placed = diagnostic.copy().put("file", piece.source().name());
    if (piece.places().isEmpty()) {
      return placed.put("line", offset + 1);
    }
    Span place =
        piece
            .partAt(offset + 1, diagnostic.getInteger("column", 0))
            .orElse(piece.places().get(Math.min(offset, piece.places().size() - 1)));
    return placed.put("line", place.line()).put("column", place.column());
  }

  /** Removes positions in the YAML text from a message, because users never see that text. */
  static String withoutPositions(String message) {
    return POSITION.matcher(message).replaceAll("");
  }

  /** Prints a diagnostic with its source line, as {@code distric check} does. */
  String print(JsonObject placed) {
    String file = placed.getString("file", "");
    int line = placed.getInteger("line", 0);
    int column = placed.getInteger("column", 0);
    Diagnostic diagnostic =
        new Diagnostic(
            placed.getString("code"),
            "error".equals(placed.getString("severity")) ? Severity.ERROR : Severity.WARNING,
            placed.getString("message"),
            file,
            new Span(line, column, line, column),
            "",
            placed.getString("hint", ""));
    SourceText source =
        files.values().stream()
            .map(Piece::source)
            .filter(it -> it.name().equals(file))
            .findFirst()
            .orElseGet(() -> new SourceText(file, ""));
    return DiagnosticPrinter.print(diagnostic, source);
  }

  /**
   * A file of the bundle.
   *
   * @param source the original file
   * @param text the file as YAML or JSON
   * @param places position of each line in the original file; empty if the text is unchanged
   * @param items the declaration in each line; empty if the text is unchanged
   * @param warnings warnings about the original file; empty if the text is unchanged
   */
  record Piece(
      SourceText source,
      String text,
      List<Span> places,
      List<Optional<ConvertedItem>> items,
      List<Diagnostic> warnings) {
    Piece {
      warnings = List.copyOf(warnings);
      places = List.copyOf(places);
      items = List.copyOf(items);
    }

    /** Returns the original position of the innermost part at a position in the converted text. */
    Optional<Span> partAt(int line, int column) {
      return line > items.size()
          ? Optional.empty()
          : items.get(line - 1).flatMap(item -> item.partAt(column));
    }
  }
}
