package io.distric.catalog.item;

import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.DmnSource;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Table;
import io.distric.dsl.ast.Test;
import io.distric.dsl.meaning.Meaning;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.source.Span;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** The items that some texts declare. Each item may be declared only once. */
public final class DeclaredItems {

  private static final Comparator<Span> BY_START =
      Comparator.comparingInt(Span::line).thenComparingInt(Span::column);

  private final SequencedMap<ItemKey, Declaration> declarations = new TreeMap<>();
  private final Map<ItemKey, String> files = new HashMap<>();
  private final List<Diagnostic> diagnostics = new ArrayList<>();
  private final List<Test> tests = new ArrayList<>();

  /** The declarations of each file by their positions; empty for a test. */
  private final Map<String, NavigableMap<Span, Optional<ItemKey>>> starts = new HashMap<>();

  private Map<ItemKey, String> kept = Map.of();

  public static DeclaredItems read(List<SourceText> sources, CatalogLanguage language) {
    return read(sources, Map.of(), language);
  }

  /**
   * Parses texts.
   *
   * @param kept items that are declared in other files, with these files
   */
  public static DeclaredItems read(
      List<SourceText> sources, Map<ItemKey, String> kept, CatalogLanguage language) {
    DeclaredItems declared = new DeclaredItems();
    declared.kept = kept;
    for (SourceText source : sources) {
      ReadResult reading = language.read(source);
      declared.diagnostics.addAll(reading.diagnostics());
      declared.tests.addAll(reading.model().tests());
      reading
          .model()
          .tests()
          .forEach(it -> declared.startsIn(source.name()).put(it.span(), Optional.empty()));
      Declaration.each(
          reading.model(), (key, declaration) -> declared.add(key, declaration, source.name()));
    }
    return declared;
  }

  /** Parses stored items, and gives them their meanings. */
  public static DeclaredItems reread(
      List<CatalogItem> items, InheritedMeaning inherited, CatalogLanguage language) {
    Map<ItemKey, Meaning> meanings = new HashMap<>();
    items.forEach(item -> meanings.put(item.key(), inherited.of(item)));
    return read(List.of(language.source(items)), language)
        .with(key -> meanings.getOrDefault(key, Meaning.CURRENT));
  }

  /** Gives each item a meaning, and drops the warnings that only apply to today's. */
  public DeclaredItems with(Function<ItemKey, Meaning> meanings) {
    declarations.replaceAll(
        (key, declaration) -> {
          Meaning meaning = meanings.apply(key);
          Declaration given = declaration.with(meaning);
          if (meaning.ignoresDmnEngines() && !dmnResult(given).equals(dmnResult(declaration))) {
            diagnostics.removeIf(it -> isAboutEngine(it, file(key), declaration.span()));
          }
          return given;
        });
    return this;
  }

  private static Optional<Expr> dmnResult(Declaration declaration) {
    return declaration instanceof Declaration.OfItem(Decision decision)
        ? decision.dmn().flatMap(DmnSource::translation).map(DmnSource.Translation::withFaults)
        : Optional.empty();
  }

  /** Before level 8, a DMN file did not follow the engine for which it was written. */
  private static boolean isAboutEngine(Diagnostic found, String file, Span decision) {
    return found.file().equals(file)
        && found.span().equals(decision)
        && (found.code().equals(DiagnosticCode.DMN_DEPARTURE.code())
            || found.code().equals(DiagnosticCode.DMN_HIDDEN_DECISION.code()));
  }

  private void add(ItemKey key, Declaration declaration, String file) {
    String elsewhere = kept.get(key);
    if (elsewhere == null && declarations.putIfAbsent(key, declaration) == null) {
      files.put(key, file);
      startsIn(file).put(declaration.span(), Optional.of(key));
      return;
    }
    String first = elsewhere == null ? files.getOrDefault(key, file) : elsewhere;
    Declaration other = declarations.get(key);
    String line = other == null ? "" : ":" + other.span().line();
    String message = "%s is already declared in %s%s".formatted(key, first, line);
    diagnostics.add(
        CatalogFault.DECLARED_TWICE.at(
            file, declaration.span(), message, "give one of them another id"));
  }

  private NavigableMap<Span, Optional<ItemKey>> startsIn(String file) {
    return starts.computeIfAbsent(file, _ -> new TreeMap<>(BY_START));
  }

  /** Returns the item in whose text, or in whose file of rows, a diagnostic is. */
  public Optional<ItemKey> at(Diagnostic found) {
    NavigableMap<Span, Optional<ItemKey>> inFile = starts.get(found.file());
    if (inFile == null) {
      return declarations.keySet().stream().filter(key -> reads(key, found.file())).findFirst();
    }
    // A finding above all declarations concerns the first one.
    Span start = inFile.floorKey(found.span());
    return Objects.requireNonNull(inFile.get(start == null ? inFile.firstKey() : start));
  }

  private boolean reads(ItemKey key, String file) {
    Optional<String> from =
        switch (declarations.get(key)) {
          case Declaration.OfItem(Table table) -> table.from();
          case Declaration.OfItem(Decision decision) -> decision.from();
          case null, default -> Optional.empty();
        };
    return from.filter(it -> file.endsWith(it.substring(it.lastIndexOf('/') + 1))).isPresent();
  }

  public Span span(ItemKey key) {
    Declaration declaration = declarations.get(key);
    return declaration == null ? Span.NONE : declaration.span();
  }

  public SequencedMap<ItemKey, Declaration> declarations() {
    return declarations;
  }

  public Map<ItemKey, String> files() {
    return files;
  }

  public String file(ItemKey key) {
    return files.getOrDefault(key, "catalog");
  }

  public List<Diagnostic> diagnostics() {
    return diagnostics;
  }

  /** Returns the tests of the texts. They are no items, but can use them. */
  public List<Test> tests() {
    return tests;
  }

  public List<Rule> rules() {
    List<Rule> rules = new ArrayList<>();
    for (Declaration declaration : declarations.values()) {
      if (declaration instanceof Declaration.OfItem(Rule rule)) {
        rules.add(rule);
      }
    }
    return rules;
  }

  public Model model() {
    return Declaration.model(declarations.values());
  }
}
