package io.distric.dsl.compile;

import static io.distric.dsl.compile.ClassDescriptors.SLOTS;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.expand.WindowDefinition;
import io.distric.dsl.expand.WindowRead;
import io.distric.dsl.match.message.SchemaMark;
import io.distric.dsl.match.message.SlotTable;
import io.distric.dsl.match.rule.CompiledWindows;
import io.distric.dsl.match.rule.CompiledWindows.Counting;
import io.distric.dsl.match.rule.CompiledWindows.Source;
import io.distric.dsl.match.rule.CompiledWindows.Timing;
import io.distric.dsl.match.rule.RuleCode;
import io.distric.dsl.value.Truth;
import io.distric.dsl.window.WindowCodec;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/** Compiles the windows of a catalog, and the keys by which its rules read them. */
final class WindowCompiler {

  private final Environment environment;
  private final SlotTable slots;
  private final DispatchClassWriter writer = new DispatchClassWriter(SLOTS);
  private final Map<String, Source> own = new HashMap<>();

  /** The derived values that rules read, by the names of their windows. */
  private final Map<String, TreeSet<String>> derived = new HashMap<>();

  private WindowCompiler(Environment environment, SlotTable slots) {
    this.environment = environment;
    this.slots = slots;
  }

  static CompiledWindows compile(Environment environment, FactUses uses, SlotTable slots) {
    WindowCompiler compiler = new WindowCompiler(environment, slots);
    List<Source> sources = new ArrayList<>();
    uses.reads().values().stream().flatMap(List::stream).forEach(compiler::addDerived);
    uses.facts().windows().forEach(window -> sources.add(compiler.counting(window)));
    uses.differentReads().forEach(read -> sources.add(compiler.reading(read)));
    RuleCode code = RuleCompiler.load(compiler.writer);
    return new CompiledWindows(sources, code, uses.facts().liveTables());
  }

  private void addDerived(WindowRead read) {
    read.derived()
        .ifPresent(
            it -> derived.computeIfAbsent(read.window().name(), _ -> new TreeSet<>()).add(it));
  }

  private Source counting(WindowDefinition window) {
    WindowCodec codec =
        codec(window, List.copyOf(derived.getOrDefault(window.name(), new TreeSet<>())));
    RuleNameWriter names = names(window.on());
    int where =
        window
            .where()
            .map(it -> environment.prepared(window.on(), it))
            .map(it -> writer.test(names, code -> code.conditions().returnIs(it, Truth.TRUE)))
            .orElse(CompiledWindows.ANY);
    List<Expr> inputs = window.inputs().stream().map(WindowDefinition.Input::value).toList();
    Counting counting = new Counting(where, values(inputs, names));
    SchemaMark schema = schema(window.on());
    Timing timing =
        window
            .time()
            .map(it -> new Timing(schema, values(List.of(it), names).getFirst()))
            .orElse(null);
    Source source =
        new Source(window.name(), codec, schema, values(window.keys(), names), counting, timing);
    own.put(window.name(), source);
    return source;
  }

  private WindowCodec codec(WindowDefinition window, List<String> labels) {
    WindowCodec codec = window.codec(labels);
    return environment.isUpgraded() ? codec : codec.beforeUpgrade();
  }

  /** Without a key, a rule reads the key of the message, also if the window does not count it. */
  private Source reading(WindowRead read) {
    WindowDefinition window = read.window();
    Optional<String> on = read.messages();
    Source counted = own.get(window.name());
    return new Source(
        read.name(),
        counted == null ? codec(window, List.of()) : counted.window(),
        schema(on),
        values(read.keyParts(), names(read.hasOwnKey() ? window.on() : on)),
        null,
        counted == null ? null : counted.timing());
  }

  private SchemaMark schema(Optional<String> on) {
    return on.map(slots::mark).orElse(SchemaMark.ANY);
  }

  private RuleNameWriter names(Optional<String> on) {
    return new RuleNameWriter(environment, slots, on, List.of(), List.of(), new BitSet());
  }

  private List<Integer> values(List<Expr> exprs, RuleNameWriter names) {
    return exprs.stream()
        .map(expr -> environment.times().expression(names.schema(), expr))
        .map(expr -> writer.value(names, code -> code.returning(expr)))
        .toList();
  }
}
