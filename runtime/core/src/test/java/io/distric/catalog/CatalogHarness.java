package io.distric.catalog;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.LiveEvent;
import io.distric.api.Problem;
import io.distric.catalog.change.CatalogChange;
import io.distric.catalog.change.CatalogOutcome;
import io.distric.catalog.change.CatalogOutcome.Done;
import io.distric.catalog.change.CatalogOutcome.Refused;
import io.distric.catalog.item.CatalogItem;
import io.distric.catalog.item.CatalogLanguage;
import io.distric.catalog.item.InheritedMeaning;
import io.distric.catalog.item.ItemKey;
import io.distric.catalog.item.ItemKind;
import io.distric.catalog.log.Author;
import io.distric.catalog.log.CatalogMachine;
import io.distric.catalog.tasks.KnownType;
import io.distric.catalog.tasks.TaskTypes;
import io.distric.command.EngineFeature;
import io.distric.config.CatalogConfig;
import io.distric.config.ConfigLoader;
import io.distric.config.NodeConfig;
import io.distric.dsl.source.SourceText;
import io.distric.task.api.TaskPlugin;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Test harness for the catalog: a {@link CatalogService} whose replicated log is in memory. */
public final class CatalogHarness implements AutoCloseable {

  /** Timeout for the largest catalogs on slow machines. */
  private static final int DEADLINE = Integer.getInteger("distric.deadline", 60);

  public static final Author AUTHOR = new Author("test", "127.0.0.1");

  public final AtomicLong now = new AtomicLong(1_000);

  /** Runs once, and so lets a test act in the middle of a change. */
  final AtomicReference<Runnable> atNextClockRead = new AtomicReference<>(() -> {});

  final List<LiveEvent> news = new CopyOnWriteArrayList<>();
  final Map<String, TaskPlugin> plugins = new HashMap<>();
  public final List<KnownType> knownTypes = new CopyOnWriteArrayList<>();
  private final NodeConfig node;
  public final CatalogConfig config;
  final CatalogLanguage language;
  public final CatalogMachine machine = new CatalogMachine();
  public final FakeGroup group = new FakeGroup(machine);
  final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  public final CatalogService service;

  public CatalogHarness(CatalogLanguage language, Map<String, String> settings) {
    this.node = ConfigLoader.with(settings);
    this.config = node.catalog();
    this.language = language;
    this.service = service(machine, group, language);
    machine.leading(true, 1);
  }

  public CatalogHarness(CatalogLanguage language) {
    this(language, Map.of());
  }

  /** Empty while the meaning is unknown. */
  public volatile Optional<InheritedMeaning> meaning = Optional.of(InheritedMeaning.NONE);

  /** The engine level of the partitions. */
  public volatile int level = EngineFeature.LEVEL_MAX;

  public CatalogService service(CatalogMachine over, FakeGroup log, CatalogLanguage with) {
    return new CatalogService(
        over,
        log,
        new Types(),
        () -> level,
        () -> meaning,
        node,
        this::readClock,
        news::add,
        registry,
        with);
  }

  private final class Types implements TaskTypes {
    @Override
    public @Nullable TaskPlugin find(String type) {
      return plugins.get(type);
    }

    @Override
    public List<KnownType> known() {
      return knownTypes;
    }
  }

  private synchronized Instant readClock() {
    atNextClockRead.getAndSet(() -> {}).run();
    return Instant.ofEpochMilli(now.get());
  }

  CatalogOutcome apply(CatalogChange change) {
    return apply(change, false);
  }

  public CatalogOutcome apply(CatalogChange change, boolean dryRun) {
    try {
      return service.apply(change, AUTHOR, dryRun).get(600, TimeUnit.SECONDS);
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  public Done done(CatalogChange change) {
    return assertInstanceOf(Done.class, apply(change));
  }

  /** Applies a change with the acceptance of its effects. */
  public Done accepted(CatalogChange change) {
    Author author = new Author(AUTHOR.who(), AUTHOR.from(), "", true);
    return assertInstanceOf(Done.class, service.apply(change, author, false).join());
  }

  public Problem refused(CatalogChange change) {
    return assertInstanceOf(Refused.class, apply(change)).problem();
  }

  public static CatalogChange put(String id, String text) {
    return new CatalogChange.Put(rule(id), source("body.yaml", text), false, OptionalLong.empty());
  }

  public static CatalogChange bundle(String text) {
    return new CatalogChange.Bundle(
        List.of(source("bundle.yaml", text)), false, OptionalLong.empty());
  }

  public static CatalogChange folder(String... texts) {
    List<SourceText> sources = new java.util.ArrayList<>();
    for (int i = 0; i < texts.length; i++) {
      sources.add(source("f" + i + ".yaml", texts[i]));
    }
    return new CatalogChange.Folder("rules", sources);
  }

  public static CatalogChange delete(ItemKey key) {
    return new CatalogChange.Delete(key, OptionalLong.empty());
  }

  public static SourceText source(String name, String text) {
    return new SourceText(name, text);
  }

  public static ItemKey rule(String id) {
    return new ItemKey(ItemKind.RULE, id);
  }

  static ItemKey workflow(String id) {
    return new ItemKey(ItemKind.WORKFLOW, id);
  }

  public @Nullable CatalogItem find(ItemKey key) {
    return service.queries().find(key).orElse(null);
  }

  public long version() {
    return service.reference().get().version();
  }

  public static byte[] snapshot(CatalogMachine machine) throws IOException {
    ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
    machine.snapshot().writeTo(snapshot);
    return snapshot.toByteArray();
  }

  /** Returns a machine that has read a snapshot of another one. */
  public static CatalogMachine restored(CatalogMachine from) throws IOException {
    CatalogMachine to = new CatalogMachine();
    to.restore(9, new ByteArrayInputStream(snapshot(from)));
    return to;
  }

  public static void await(BooleanSupplier condition) {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(DEADLINE);
    while (!condition.getAsBoolean()) {
      assertTrue(System.nanoTime() < deadline, "the condition did not become true in time");
      Thread.onSpinWait();
    }
  }

  @Override
  public void close() {
    service.close();
  }
}
