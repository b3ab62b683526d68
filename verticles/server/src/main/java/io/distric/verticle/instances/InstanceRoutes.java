package io.distric.verticle.instances;

import io.distric.access.Client;
import io.distric.access.NamePatterns;
import io.distric.api.ClusterStatus;
import io.distric.api.InstanceFilter;
import io.distric.api.InstanceJson;
import io.distric.api.InstanceRecord;
import io.distric.api.InstanceRecord.TaskRecord;
import io.distric.api.InstanceSearch;
import io.distric.api.SentInputs;
import io.distric.api.ShownState;
import io.distric.api.StandingEffects;
import io.distric.api.ends.EndReason;
import io.distric.api.ends.Trouble;
import io.distric.codec.JsonText;
import io.distric.verticle.gateway.Changed;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.repair.NestedWaitJson;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.Parameters;
import io.distric.verticle.route.PathIds;
import io.distric.verticle.route.PositionJson;
import io.distric.verticle.route.Routes;
import io.distric.verticle.workers.ConnectedWorkers;
import io.distric.workflow.InstanceQueries;
import io.distric.workflow.state.instance.InstanceIds;
import io.distric.workflow.state.views.InstanceCounts;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Routes that list and count workflow instances, and read tasks. */
public final class InstanceRoutes implements Routes {

  private final InstanceQueries queries;
  private final Instances instances;
  private final BlockingReads reads;
  private final ConnectedWorkers workers;
  private final Supplier<ClusterStatus> cluster;
  private final InstanceJson writer;
  private final InstanceNotes notes;
  private final FilterNames names;
  private final BiFunction<InstanceRecord, Predicate<TaskRecord>, InstanceRecord> liveLogs;

  /**
   * Creates the routes.
   *
   * @param cluster returns the state of the cluster
   * @param liveLogs adds the lines of some running tasks to their instance
   */
  InstanceRoutes(
      InstanceQueries queries,
      Instances instances,
      BlockingReads reads,
      ConnectedWorkers workers,
      Supplier<ClusterStatus> cluster,
      InstanceJson writer,
      InstanceNotes notes,
      FilterNames names,
      BiFunction<InstanceRecord, Predicate<TaskRecord>, InstanceRecord> liveLogs) {
    this.liveLogs = liveLogs;
    this.names = names;
    this.notes = notes;
    this.writer = writer;
    this.workers = workers;
    this.cluster = cluster;
    this.queries = queries;
    this.instances = instances;
    this.reads = reads;
  }

  @Override
  public void bind(Handlers handlers) {
    handlers.on("listInstances", this::listInstances);
    handlers.on("countInstances", this::count);
    handlers.on("getInstanceGraph", this::graph);
    handlers.on("listTasks", this::listTasks);
    handlers.on("getTask", this::task);
  }

  private void graph(Call call) {
    String withInput = call.request().getParam("input_of");
    UUID id = PathIds.parse(call.pathParam("id"));
    reads.json(
        call,
        () ->
            queries
                .graph(instances.findFor(call.client(), id), withInput)
                .map(graph -> GraphJson.of(graph.withConditions(), graph.chart()))
                .orElseGet(() -> GraphJson.of(List.of(), List.of())));
  }

  private void count(Call call) {
    String workflow = call.request().getParam("workflow");
    reads.json(call, () -> counts(workflow, call.workflows()));
  }

  private JsonText counts(@Nullable String workflow, NamePatterns allowed) {
    SortedMap<String, InstanceCounts> counts = new TreeMap<>(queries.counts());
    counts
        .keySet()
        .removeIf(id -> !allowed.allows(id) || (workflow != null && !workflow.equals(id)));
    JsonText out = new JsonText(1024).object().name("total").object();
    write(out, counts.values().stream().reduce(InstanceCounts.NONE, InstanceCounts::plus));
    out.name("workflows").list();
    counts.forEach((id, some) -> write(out.object().name("workflow_id").text(id), some));
    return out.endList().endObject();
  }

  /** Adds counts to an open object, and closes it. */
  static void write(JsonText out, InstanceCounts counts) {
    out.name("pending").number(counts.pending());
    out.name("running").number(counts.running());
    out.name("compensating").number(counts.compensating());
    out.name("dead_letters").number(counts.deadLetters()).endObject();
  }

  /** Returns the answer to a command for an instance. */
  public JsonText json(Call call, Changed<InstanceRecord> changed) throws IOException {
    return PositionJson.add(json(call, changed.value()), changed.position());
  }

  /** Returns the answer to a command without the reason, for a client that may not read it. */
  JsonText plainJson(Changed<InstanceRecord> changed, Consumer<JsonText> more) {
    JsonText out = new JsonText(512);
    writer.writeListed(out, changed.value(), more);
    return PositionJson.add(out, changed.position());
  }

  public JsonText json(Call call, InstanceRecord instance) throws IOException {
    return json(call, instance, state(instance));
  }

  /**
   * Returns an instance with its nested waits, and the lines that its running tasks have logged.
   */
  JsonText liveJson(Call call, InstanceRecord instance) throws IOException {
    InstanceRecord live = liveLogs.apply(instance, _ -> true);
    return json(
        call,
        live,
        state(live)
            .andThen(NestedWaitJson.of(live, queries, supply()::waitingFor, call.workflows())));
  }

  private Consumer<JsonText> state(InstanceRecord instance) throws IOException {
    Optional<ShownState> state = queries.state(instance);
    return out -> state.ifPresent(it -> it.writeTo(out));
  }

  /** Returns an instance with a state that was read before. */
  JsonText json(Call call, InstanceRecord instance, Consumer<JsonText> state) throws IOException {
    JsonText out = new JsonText(1024);
    WorkerSupply supply = supply();
    writer.write(
        out,
        visibleTo(call.client(), instance),
        task -> supply.waitingFor(instance.id(), task),
        notes.of(instance, new Reasons(queries, supply), true).andThen(state));
    return out;
  }

  /** A key that is limited to some workflows may not read the child workflows of an instance. */
  static InstanceRecord visibleTo(Client client, InstanceRecord instance) {
    if (!client.scope().workflows().isLimited()) {
      return instance;
    }
    StandingEffects effects = StandingEffects.of(instance);
    InstanceRecord visible = effects == null ? instance : effects.withoutChildren().addTo(instance);
    StandingEffects stranded = StandingEffects.stranded(instance);
    visible = stranded == null ? visible : stranded.withoutChildren().addAsStranded(visible);
    StandingEffects uncounted = StandingEffects.uncounted(instance);
    visible = uncounted == null ? visible : uncounted.withoutChildren().addAsUncounted(visible);
    visible = visible.with(EndReason.outsideChildren(visible.fields()));
    List<Trouble> troubles =
        Trouble.of(instance.fields()).stream().map(InstanceRoutes::outsideChildren).toList();
    return visible.with(Trouble.addTo(visible.fields(), troubles));
  }

  private static Trouble outsideChildren(Trouble trouble) {
    String step = StandingEffects.outsideChildren(trouble.step());
    return step.equals(trouble.step())
        ? trouble
        : new Trouble(
            trouble.kind(),
            step,
            "a key that is limited to some workflows may not read the steps inside '%s'"
                .formatted(step));
  }

  private WorkerSupply supply() {
    return new WorkerSupply(workers, cluster, queries);
  }

  private void task(Call call) {
    UUID id = PathIds.parse(call.pathParam("id"));
    reads.json(call, () -> task(id, call.workflows()));
  }

  private JsonText task(UUID id, NamePatterns allowed) throws IOException {
    InstanceRecord instance =
        liveLogs.apply(instances.withTask(allowed, id), it -> it.id().equals(id));
    TaskRecord task = instance.task(id).orElseThrow();
    JsonText out = new JsonText(512);
    writer.write(
        out, instance, task, supply().waitingFor(instance.id(), task), input(instance, task));
    return out;
  }

  /** The record of an ended instance has the inputs, also if no partition has its definition. */
  private byte @Nullable [] input(InstanceRecord instance, TaskRecord task) {
    return queries.graph(instance, task.step()).stream()
        .flatMap(graph -> graph.steps().stream())
        .flatMap(step -> Stream.ofNullable(step.input()))
        .findFirst()
        .orElseGet(() -> SentInputs.find(instance, task.step()));
  }

  private void listInstances(Call call) {
    PageRequest page = PageRequest.instances(call.request());
    boolean attention = Parameters.flag(call.request(), "needs_attention");
    boolean withState = Parameters.flag(call.request(), "with_state");
    reads.json(call, () -> instances(page, attention, withState, call));
  }

  private JsonText instances(PageRequest request, boolean attention, boolean withState, Call call)
      throws IOException {
    NamePatterns allowed = call.workflows();
    Reasons reasons = new Reasons(queries, supply());
    ScopedPages pages = new ScopedPages(queries, allowed, request.exclusions(), reasons);
    PageRequest spelt = withNumbers(request, pages);
    InstanceQueries.Page page = attention ? needingAttention(spelt, pages) : selected(spelt, pages);
    if (page.instances().isEmpty() && request.cursor().isEmpty()) {
      names
          .unknown(request.filter(), null, allowed)
          .ifPresent(it -> call.warningsWithoutData().add(it.message()));
    }
    JsonText out = new JsonText(4096);
    out.object().name("instances").list();
    for (InstanceRecord instance : page.instances()) {
      InstanceRecord visible = visibleTo(call.client(), instance);
      Consumer<JsonText> more =
          notes.of(instance, reasons, withState).andThen(_ -> InstanceJson.stranded(out, visible));
      writer.writeListed(out, visible, withState ? more.andThen(state(instance)) : more);
    }
    return end(out, page.next());
  }

  /** An instance can have a text in place of a declared number, so the given spelling wins. */
  private PageRequest withNumbers(PageRequest request, ScopedPages pages) throws IOException {
    InstanceFilter standard = names.withNumbers(request.filter());
    return standard.equals(request.filter())
            || !page(pages, request.filter(), "", 1).instances().isEmpty()
        ? request
        : new PageRequest(
            standard, request.exclusions(), request.statuses(), request.cursor(), request.limit());
  }

  private InstanceQueries.Page selected(PageRequest request, ScopedPages pages) throws IOException {
    InstanceFilter filter = request.filter();
    InstanceSearch search = filter.search();
    // The search would read the whole history to find an old instance by its id.
    UUID id = search == null || !request.cursor().isEmpty() ? null : search.id();
    Optional<InstanceRecord> named =
        id == null ? Optional.empty() : queries.find(InstanceIds.instanceOf(id));
    return named.isPresent() && filter.matches(named.get()) && pages.shows(named.get())
        ? new InstanceQueries.Page(List.of(named.get()), List.of(""), "")
        : page(pages, filter, request.cursor(), request.limit());
  }

  private static InstanceQueries.Page needingAttention(PageRequest request, ScopedPages pages)
      throws IOException {
    try {
      return AttentionPages.read(pages, request.filter(), request.cursor(), request.limit());
    } catch (IllegalArgumentException e) {
      throw RefusedException.badCursor(request.cursor());
    }
  }

  private void listTasks(Call call) {
    PageRequest page = PageRequest.tasks(call.request());
    reads.json(call, () -> tasks(page, call.workflows()));
  }

  private JsonText tasks(PageRequest request, NamePatterns allowed) throws IOException {
    ScopedPages pages =
        new ScopedPages(queries, allowed, request.exclusions(), new Reasons(queries, supply()));
    TaskPage tasks = TaskPage.of(withNumbers(request, pages), writer);
    JsonText out = new JsonText(4096);
    out.object().name("tasks").list();
    String next =
        tasks.write(
            out,
            id -> queries.find(id).filter(instance -> allowed.allows(instance.workflow())),
            (filter, cursor, limit) -> page(pages, filter, cursor, limit));
    return end(out, next);
  }

  private JsonText end(JsonText out, String next) {
    out.endList().name("next").text(next.isEmpty() ? null : next);
    String missing = queries.missing();
    if (!missing.isEmpty()) {
      out.name("missing").text(missing);
    }
    return out.endObject();
  }

  private InstanceQueries.Page page(
      ScopedPages pages, InstanceFilter filter, String cursor, int limit) throws IOException {
    if (cursor.isEmpty()) {
      instances.catchUpFor(filter);
    }
    try {
      return pages.read(filter, cursor, limit);
    } catch (IllegalArgumentException e) {
      throw RefusedException.badCursor(cursor);
    }
  }
}
