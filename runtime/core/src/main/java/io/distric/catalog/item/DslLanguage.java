package io.distric.catalog.item;

import io.distric.config.IngestConfig;
import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.Dialects;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Table;
import io.distric.dsl.check.RepeatedChecker;
import io.distric.dsl.check.Sources;
import io.distric.dsl.compile.MatcherCompiler;
import io.distric.dsl.compile.RuleChange;
import io.distric.dsl.lint.Linter;
import io.distric.dsl.match.DecoderLimits;
import io.distric.dsl.match.Matcher;
import io.distric.dsl.match.rule.CompiledMatcher;
import io.distric.dsl.print.ModelPrinter;
import io.distric.dsl.print.TableJson;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.task.TaskDescription;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Parses, checks, prints and compiles the rules and workflows of the catalog. */
public final class DslLanguage implements CatalogLanguage {

  /** Enough room for the names and brackets of all sections in a joined text. */
  private static final int SECTIONS_CHARS = 256;

  private final SourceReader reader = new SourceReader();
  private final MatcherCompiler compiler;
  private final RepeatedChecker checker;

  public DslLanguage(IngestConfig config, Dialects dialects) {
    this.checker = new RepeatedChecker(dialects);
    DecoderLimits standard = DecoderLimits.STANDARD;
    MatcherCompiler checking =
        new MatcherCompiler(
            new DecoderLimits(
                config.depthMax(),
                config.messageBytesMax(),
                standard.elementsMax(),
                standard.messageIdMax()),
            dialects,
            !config.validation().equals("off"));
    this.compiler = config.validation().equals("flag") ? checking.flagging() : checking;
  }

  private DslLanguage(RepeatedChecker checker, MatcherCompiler compiler) {
    this.checker = checker;
    this.compiler = compiler;
  }

  @Override
  public CatalogLanguage at(boolean upgraded) {
    return upgraded ? this : new DslLanguage(checker, compiler.beforeUpgrade());
  }

  @Override
  public ReadResult read(SourceText source) {
    return reader.read(source);
  }

  @Override
  public List<Diagnostic> check(
      Model model, Map<ItemKey, String> files, List<TaskDescription> tasks) {
    Set<String> rules =
        files.keySet().stream()
            .filter(key -> key.kind() == ItemKind.RULE)
            .map(ItemKey::id)
            .collect(Collectors.toSet());
    return checker.check(model, sources(files), rules, tasks);
  }

  @Override
  public List<Diagnostic> lint(Model model, List<Rule> changed, Map<ItemKey, String> files) {
    return Linter.changes(model, changed, sources(files));
  }

  private static Sources sources(Map<ItemKey, String> files) {
    return (part, id) -> Optional.ofNullable(files.get(new ItemKey(kind(part), id)));
  }

  /** Returns the kind with the same name. A catalog has no tests. */
  private static ItemKind kind(DeclarationKind part) {
    return ItemKind.valueOf(part.name());
  }

  @Override
  public Map<ItemKey, String> print(Model model) {
    Map<ItemKey, String> printed = new LinkedHashMap<>();
    Declaration.each(model, (key, declaration) -> printed.put(key, json(declaration)));
    return printed;
  }

  /** Returns the canonical JSON of an item. */
  static String json(Declaration declaration) {
    return switch (declaration) {
      case Declaration.OfValue it -> Json.text(ModelPrinter.constant(it.entry().value()));
      case Declaration.OfItem(Table table) -> TableJson.of(table);
      case Declaration.OfItem it -> Json.text(ModelPrinter.declaration(it.item()));
    };
  }

  @Override
  public Matcher compile(Model model, long catalogVersion) {
    return compiler.compile(model, catalogVersion);
  }

  @Override
  public Matcher compile(Model model, long catalogVersion, Model from, Matcher matcher) {
    return compiler.compile(model, catalogVersion, RuleChange.between(from, model), matcher);
  }

  @Override
  public boolean isMergeDue(Matcher matcher) {
    return compiler.isMergeDue(matcher);
  }

  @Override
  public Matcher merge(Model model, Matcher matcher) {
    return compiler.merge(model, matcher);
  }

  @Override
  public int layers(Matcher matcher) {
    return matcher instanceof CompiledMatcher compiled ? compiled.layers() : 0;
  }

  @Override
  public String join(Iterable<CatalogItem> items) {
    return joined(items);
  }

  /** Does the same as {@link #join}. */
  static String joined(Iterable<CatalogItem> items) {
    int length = 0;
    Map<ItemKind, List<String>> sections = new TreeMap<>();
    for (CatalogItem item : items) {
      ItemKind kind = item.key().kind();
      if (kind == ItemKind.DESCRIPTOR) {
        continue;
      }
      String member = named(kind) ? quoted(item.key().id()) + ":" + item.content() : item.content();
      sections.computeIfAbsent(kind, _ -> new ArrayList<>()).add(member);
      length += member.length() + 2;
    }
    // A builder that has to grow would need twice the memory of a large table.
    StringBuilder text = new StringBuilder(length + SECTIONS_CHARS).append('{');
    sections.forEach(
        (kind, contents) -> {
          text.append(text.length() == 1 ? "" : ",\n")
              .append(quoted(kind.declaration().orElseThrow().section()));
          text.append(named(kind) ? ":{\n" : ":[\n");
          contents.forEach(content -> text.append(content).append(",\n"));
          text.setLength(text.length() - 2);
          text.append(named(kind) ? "\n}" : "\n]");
        });
    return text.append("}\n").toString();
  }

  /** Whether the items of a kind are fields of an object, with their ids as names. */
  private static boolean named(ItemKind kind) {
    return kind.declaration().filter(DeclarationKind::isEntry).isPresent();
  }

  private static String quoted(String text) {
    return Json.text(new Value.Text(text));
  }
}
