package io.distric.verticle.instances;

import io.distric.access.Client;
import io.distric.api.InstanceFilter;
import io.distric.api.InstanceRecord;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.catalog.ActiveCatalog;
import io.distric.cause.Cause;
import io.distric.command.ChildWorkflows;
import io.distric.command.Command.MoveInstance;
import io.distric.command.Entry;
import io.distric.command.MoveOptions;
import io.distric.command.Requester;
import io.distric.protocol.CommandResult;
import io.distric.verticle.gateway.Changed;
import io.distric.verticle.gateway.PartitionGateway;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.repair.Acceptance;
import io.distric.verticle.route.Parameters;
import io.distric.workflow.InstanceQueries;
import io.distric.workflow.outcome.MoveEffect;
import io.distric.workflow.outcome.MovePreview;
import io.distric.workflow.outcome.Outcome;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/** Moves the open instances of a workflow to another version, one page at a time. Thread-safe. */
public final class WorkflowMoves {

  /** Each command contains the definitions. A page gets shorter if they would need more bytes. */
  private static final long PAGE_BYTES_MAX = 4 << 20;

  /** Number of moves that are tried while the partition applies no entries. */
  private static final int PREVIEW_STEP = 100;

  private final PartitionGateway gateway;
  private final InstanceQueries queries;
  private final Function<String, Target> workflows;
  private final InstanceRepairs repairs;

  WorkflowMoves(InstanceRepairs repairs) {
    this.gateway = repairs.gateway();
    this.queries = repairs.queries();
    this.workflows = repairs.workflows();
    this.repairs = repairs;
  }

  /**
   * Selects a page of instances and their new version.
   *
   * @param to the version; empty: the latest one
   * @param options apply to each instance
   * @param dryRun true: only finds out what would happen
   * @param cursor empty for the first page, else {@link Page#next} of the previous one
   * @param limit maximum number of instances
   */
  public record Request(
      String workflow,
      OptionalLong to,
      MoveOptions options,
      Acceptance accepted,
      boolean dryRun,
      String cursor,
      int limit) {}

  /** What has happened to an instance. */
  public enum Effect {
    /** It was moved. */
    DONE,
    /** A request without a dry run would move it. */
    POSSIBLE,
    /** It has the version already. */
    UNCHANGED,
    /** It was not moved, or the outcome is unknown. */
    REFUSED
  }

  /**
   * The result for an instance.
   *
   * @param problem the reason for {@link Effect#REFUSED}; otherwise null
   * @param effects what a dry run has found; for a move, immediately before it
   */
  public record Result(
      UUID instance,
      long fromVersion,
      Effect effect,
      @Nullable Problem problem,
      List<MoveEffect> effects) {}

  /**
   * The results of a request, the newest instance first.
   *
   * @param version the version to which the instances are moved
   * @param next cursor of the next page; empty if this is the last one
   */
  public record Page(long version, List<Result> results, String next) {

    /** Copies the results. */
    public Page {
      results = List.copyOf(results);
    }
  }

  /**
   * A version of a workflow.
   *
   * @param definitions those of the workflow and its child workflows, if the catalog has them
   * @param upgraded whether the definitions come from an upgraded catalog
   */
  public record Target(long version, List<Entry.Definition> definitions, boolean upgraded) {

    /** Stands for a workflow that the catalog does not have. */
    static final Target NONE = new Target(0, List.of(), false);

    /** Returns the version of a workflow that a catalog has. */
    public static Target latest(ActiveCatalog catalog, String workflow) {
      List<Entry.Definition> all = catalog.definitions(workflow);
      return all.isEmpty() ? NONE : new Target(all.getFirst().version(), all, catalog.upgraded());
    }

    /** Returns a version of the workflow whose latest version this is. */
    public Target at(String workflow, OptionalLong to) {
      if (definitions.isEmpty()) {
        throw new RefusedException(
            ProblemCode.ITEM_NOT_FOUND.problem(
                "the catalog has no workflow '%s'".formatted(workflow)));
      }
      // The catalog has only the newest definitions, so the partition must already have others.
      return to.orElse(version) == version ? this : new Target(to.getAsLong(), List.of(), false);
    }

    /** A move to the same version still changes the versions of the child workflows. */
    public boolean isReachedBy(InstanceRecord instance) {
      Map<String, Long> children = ChildWorkflows.of(instance.fields()).versions();
      return instance.version() == version
          && (instance.parent() != null
              || definitions.stream()
                  .skip(1)
                  .allMatch(it -> children.getOrDefault(it.workflow(), -1L) == it.version()));
    }

    /**
     * Returns the command that moves an instance to this version.
     *
     * @param confirmed whether the engine accepts the doubts about effects without a record
     */
    MoveInstance command(UUID instance, MoveOptions given, boolean confirmed, Requester sender) {
      MoveOptions options = new MoveOptions(given.run(), given.retry(), given.carry(), confirmed);
      return new MoveInstance(instance, version, definitions, sender, options.marked(upgraded));
    }

    public int pageSize(int limit) {
      long bytes = definitions.stream().mapToLong(it -> it.source().length).sum();
      return Math.clamp(PAGE_BYTES_MAX / Math.max(1, bytes), 1, limit);
    }
  }

  /** Moves a page of instances. A refusal for one instance does not affect the others. */
  public Changed<Page> move(Request request, Client client) throws IOException {
    // Without this, a follower would leave out instances that were just acknowledged.
    RefusedException.ifPresent(gateway.catchUp().join().orElse(null));
    if (!request.dryRun() && queries.isAuditBehind()) {
      throw new RefusedException(
          ProblemCode.OVERLOADED.retry(
              "many records wait for the audit log, so nothing was moved; try again", 1));
    }
    Target target = workflows.apply(request.workflow()).at(request.workflow(), request.to());
    InstanceQueries.Page page = open(request, target.pageSize(request.limit()));
    Map<Integer, List<MoveInstance>> moves = new TreeMap<>();
    for (InstanceRecord instance : page.instances()) {
      OptionalInt partition = queries.partition(instance.id());
      if (partition.isPresent() && !target.isReachedBy(instance)) {
        moves
            .computeIfAbsent(partition.getAsInt(), _ -> new ArrayList<>())
            .add(target.command(instance.id(), request.options(), true, client.requester()));
      }
    }
    Map<UUID, MovePreview> previews = preview(moves);
    Map<UUID, Optional<Problem>> outcomes = problems(previews, request.accepted());
    if (!request.dryRun()) {
      for (List<MoveInstance> some : moves.values()) {
        some.removeIf(it -> Objects.requireNonNull(outcomes.get(it.instance())).isPresent());
        some.replaceAll(
            it -> {
              MovePreview preview = Objects.requireNonNull(previews.get(it.instance()));
              boolean confirmed = InstanceRepairs.hasDoubts(preview.effects());
              return target.command(
                  it.instance(), request.options(), confirmed, client.requester());
            });
      }
      outcomes.putAll(sendAll(moves));
    }
    Effect success = request.dryRun() ? Effect.POSSIBLE : Effect.DONE;
    List<Result> results = new ArrayList<>();
    for (InstanceRecord instance : page.instances()) {
      results.add(
          target.isReachedBy(instance)
              ? result(instance, Effect.UNCHANGED, Optional.empty(), null)
              : result(
                  instance,
                  success,
                  outcomes.getOrDefault(instance.id(), ended(instance)),
                  previews.get(instance.id())));
    }
    return new Changed<>(new Page(target.version(), results, page.next()), gateway.latest());
  }

  private InstanceQueries.Page open(Request request, int limit) throws IOException {
    try {
      return queries.list(InstanceFilter.open(request.workflow()), request.cursor(), limit);
    } catch (IllegalArgumentException invalid) {
      throw RefusedException.badCursor(request.cursor());
    }
  }

  private Map<UUID, MovePreview> preview(Map<Integer, List<MoveInstance>> moves) {
    Map<UUID, MovePreview> previews = new HashMap<>();
    moves.forEach(
        (partition, all) -> {
          for (List<MoveInstance> some :
              all.stream().gather(Gatherers.windowFixed(PREVIEW_STEP)).toList()) {
            List<MovePreview> found =
                queries.previewMoves(partition, some, gateway.clock().millis());
            for (int i = 0; i < some.size(); i++) {
              previews.put(some.get(i).instance(), found.get(i));
            }
          }
        });
    return previews;
  }

  private Map<UUID, Optional<Problem>> problems(
      Map<UUID, MovePreview> previews, Acceptance accepted) {
    Map<UUID, Optional<Problem>> problems = new HashMap<>();
    previews.forEach(
        (instance, preview) ->
            problems.put(
                instance,
                problem(preview.outcome())
                    .or(() -> repairs.refusal(instance, preview.effects(), accepted))));
    return problems;
  }

  /** Returns the problem with which a move is refused, or an empty value. */
  static Optional<Problem> problem(Outcome outcome) {
    if (!(outcome
        instanceof Outcome.Rejection(Outcome.Reason reason, String message, Cause cause))) {
      return Optional.empty();
    }
    if (reason == Outcome.Reason.APPROVAL_AVOIDED) {
      return Optional.of(ProblemCode.APPROVAL_AVOIDED.problem(message));
    }
    return Optional.of(
        reason == Outcome.Reason.NOT_FOUND
            ? ProblemCode.INSTANCE_NOT_FOUND.problem(message)
            : ProblemCode.NOT_POSSIBLE.problem(message).because(cause));
  }

  /** Sends each command alone, because the reply to several commands has only one result. */
  private Map<UUID, Optional<Problem>> sendAll(Map<Integer, List<MoveInstance>> moves) {
    Map<UUID, CompletableFuture<CommandResult>> sent = new HashMap<>();
    moves.forEach(
        (partition, some) ->
            some.forEach(
                move -> sent.put(move.instance(), gateway.send(partition, List.of(move)))));
    Map<UUID, Optional<Problem>> problems = new HashMap<>();
    sent.forEach((instance, result) -> problems.put(instance, DeadLetters.problem(result.join())));
    return problems;
  }

  private static Optional<Problem> ended(InstanceRecord instance) {
    return Optional.of(
        ProblemCode.INSTANCE_NOT_FOUND.problem(
            "instance " + instance.id() + " has ended before it could be moved"));
  }

  private static Result result(
      InstanceRecord instance,
      Effect success,
      Optional<Problem> problem,
      @Nullable MovePreview preview) {
    Effect effect = problem.isPresent() ? Effect.REFUSED : success;
    return new Result(
        instance.id(),
        instance.version(),
        effect,
        problem.orElse(null),
        preview == null ? List.of() : preview.effects());
  }

  /** Reads the version to which an instance moves. Returns empty for the latest one. */
  public static OptionalLong parseVersion(@Nullable String to) {
    return to == null || to.equals("latest")
        ? OptionalLong.empty()
        : OptionalLong.of(Parameters.number(to, "to must be 'latest' or the number of a version"));
  }
}
