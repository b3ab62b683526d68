package io.distric.verticle.instances;

import io.distric.access.Client;
import io.distric.access.NamePatterns;
import io.distric.access.Role;
import io.distric.api.InstanceFilter;
import io.distric.api.InstanceRecord;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.api.Receipt;
import io.distric.api.Status;
import io.distric.command.Batch;
import io.distric.command.Command;
import io.distric.command.Pause;
import io.distric.command.Starter;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import io.distric.partition.DefinitionReader;
import io.distric.protocol.InboundMessage;
import io.distric.verticle.gateway.Changed;
import io.distric.verticle.gateway.PartitionGateway;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.repair.RestartEffects;
import io.distric.workflow.DetachedInstances;
import io.distric.workflow.InstanceQueries;
import io.distric.workflow.RestartChain;
import io.distric.workflow.RestartLosses;
import io.distric.workflow.outcome.MoveEffect;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.state.instance.InstanceIds;
import io.distric.workflow.state.requests.RequestContent;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;

/**
 * Finds, cancels, pauses and starts workflow instances. An instance that any coordinator has
 * acknowledged is never reported as missing. Thread-safe.
 */
public final class Instances {

  /** Lets the engine only check a start. */
  static final TaggedFields TRIAL = TaggedFields.NONE.with(Field.TRIAL_START, "");

  private final PartitionGateway gateway;
  private final InstanceQueries queries;
  private final Function<String, WorkflowMoves.Target> workflows;

  /**
   * Creates the service.
   *
   * @param workflows returns the latest version of a workflow
   */
  Instances(
      PartitionGateway gateway,
      InstanceQueries queries,
      Function<String, WorkflowMoves.Target> workflows) {
    this.gateway = gateway;
    this.queries = queries;
    this.workflows = workflows;
  }

  /** Returns an open or finished instance. */
  public InstanceRecord find(UUID id) throws IOException {
    return gateway.confirmed(() -> local(id));
  }

  /**
   * Returns an instance that a client may read: any instance for a client with a reading role, else
   * only one that this client started. Other instances get the same answer as missing ones.
   */
  public InstanceRecord findFor(Client client, UUID id) throws IOException {
    return gateway.confirmed(() -> localFor(client, id).orElseThrow(() -> notFound(id)));
  }

  /** Does the same without asking a leader if the instance is missing. */
  Optional<InstanceRecord> localFor(Client client, UUID id) throws IOException {
    return queries.find(id).filter(it -> mayRead(client, it.workflow(), it.fields()));
  }

  static boolean mayRead(Client client, String workflow, TaggedFields fields) {
    return client.scope().workflows().allows(workflow)
        && (client.has(Role.READERS) || Starter.isOwner(client.name(), fields));
  }

  /** Returns its argument, or throws as for a missing instance if it has another workflow. */
  public UUID within(NamePatterns allowed, UUID id) throws IOException {
    if (allowed.isLimited() && !allowed.allows(find(id).workflow())) {
      throw notFound(id);
    }
    return id;
  }

  /** Returns an instance without asking a leader if it is missing. */
  public InstanceRecord local(UUID id) throws IOException {
    return queries.find(id).orElseThrow(() -> notFound(id));
  }

  private RefusedException notFound(UUID id) {
    return new RefusedException(
        ProblemCode.INSTANCE_NOT_FOUND.problem(
            "there is no instance with the id " + id + missing()));
  }

  /** Returns the open or finished instance that has a task, among some workflows. */
  public InstanceRecord withTask(NamePatterns allowed, UUID id) throws IOException {
    return gateway.confirmed(
        () ->
            queries
                .find(InstanceIds.instanceOf(id))
                .filter(instance -> allowed.allows(instance.workflow()))
                .filter(instance -> instance.task(id).isPresent())
                .orElseThrow(
                    () ->
                        new RefusedException(
                            ProblemCode.TASK_NOT_FOUND.problem(
                                "there is no task with the id " + id + missing()))));
  }

  /** Returns a note for error messages if this node does not have all finished instances. */
  private String missing() {
    String missing = queries.missing();
    return missing.isEmpty() ? "" : "; " + missing;
  }

  /**
   * Prepares the first page of a list. If its filter names a message, a business key, a label or a
   * parent, waits until this node has all acknowledged instances.
   *
   * @throws RefusedException if a leader does not confirm this, and the list would be empty
   */
  public void catchUpFor(InstanceFilter filter) throws IOException {
    if (filter.messageId() == null
        && filter.businessKey() == null
        && filter.parent() == null
        && filter.labels().isEmpty()) {
      return;
    }
    Optional<Problem> unconfirmed = gateway.catchUp().join();
    if (unconfirmed.isPresent() && queries.list(filter, "", 1).instances().isEmpty()) {
      throw new RefusedException(unconfirmed.get());
    }
  }

  /**
   * Cancels an open instance.
   *
   * @param now whether it ends without undoing its tasks
   */
  public Changed<InstanceRecord> cancel(UUID id, String reason, boolean now, Client client)
      throws IOException {
    Command cancel = new Command.CancelInstance(id, reason, now, client.requester());
    return gateway.confirmed(
        () -> {
          InstanceRecord instance = local(id);
          OptionalInt partition = queries.partition(id);
          if (instance.completedAt() != 0 || partition.isEmpty()) {
            throw ended(local(id));
          }
          Changed<InstanceRecord> cancelled = submit(partition.getAsInt(), cancel, id);
          if (cancelled.value().status() == Status.COMPLETED) {
            throw ended(cancelled.value());
          }
          return cancelled;
        });
  }

  /** Pauses an open instance, with its loops and child workflows. */
  public Changed<InstanceRecord> pause(UUID id, String reason, Client client) throws IOException {
    return toOpen(id, new Command.PauseWork(Pause.Target.of(id), reason, client.who()), "paused");
  }

  /** Ends the pause of an open instance. Other pauses can still apply to it. */
  public Changed<InstanceRecord> resume(UUID id) throws IOException {
    return toOpen(id, new Command.ResumeWork(Pause.Target.of(id)), "resumed");
  }

  private Changed<InstanceRecord> toOpen(UUID id, Command command, String verb) throws IOException {
    return gateway.confirmed(
        () -> {
          InstanceRecord instance = local(id);
          OptionalInt partition = queries.partition(id);
          if (instance.completedAt() != 0 || partition.isEmpty()) {
            throw ended(local(id), verb);
          }
          return submit(partition.getAsInt(), command, id);
        });
  }

  static RefusedException ended(InstanceRecord instance) {
    return ended(instance, "cancelled");
  }

  private static RefusedException ended(InstanceRecord instance, String verb) {
    return new RefusedException(
        ProblemCode.INSTANCE_ENDED.problem(
            "instance %s cannot be %s, because it has ended with the status '%s'"
                .formatted(instance.id(), verb, instance.status().word())));
  }

  /**
   * Returns the effects of a new start with an input.
   *
   * @param source has the fields that a new start needs
   * @param shown the same instance as users see it
   */
  RestartEffects effectsOfNewStart(
      InstanceRecord source, InstanceRecord shown, byte[] input, Client client) {
    List<String> detached = DetachedInstances.of(source);
    Set<String> reached =
        detached.isEmpty()
            ? Set.of()
            : DetachedInstances.reachedBy(
                workflows.apply(source.workflow()).definitions(),
                DefinitionReader::read,
                source.input(),
                input);
    RestartLosses lost = losses(source);
    List<MoveEffect> losses = new ArrayList<>(lost.forgotten());
    losses.addAll(lost.withheld(input));
    List<MoveEffect> named = new ArrayList<>(losses(shown).unclear());
    named.addAll(client.scope().workflows().isLimited() ? lost.withoutChildren(losses) : losses);
    return new RestartEffects(
        shown, InstanceRoutes.visibleTo(client, shown), detached, reached, named);
  }

  RestartLosses losses(InstanceRecord ended) {
    return new RestartLosses(
        ended, workflows.apply(ended.workflow()).definitions(), DefinitionReader::read);
  }

  /** Throws if the receipt of a {@link #TRIAL} names an instance that prevents the start. */
  static void requireFirst(Receipt trial, InstanceRecord ended, String consequence) {
    if (!trial.instances().isEmpty()) {
      throw refused(
          ended,
          "%s, because instance %s has already taken its place, or is open with its business key"
              .formatted(consequence, trial.instances().getFirst()));
    }
  }

  static String retryId(InstanceRecord ended) {
    return Starter.RETRY_PREFIX + ended.id();
  }

  InstanceRecord outermost(UUID id, String verb) throws IOException {
    InstanceRecord instance = local(id);
    if (instance.parent() != null) {
      throw new RefusedException(
          ProblemCode.NOT_POSSIBLE.problem(
              "instance %1$s belongs to instance %2$s; %3$s instance %2$s"
                  .formatted(id, RestartChain.outermost(queries, instance), verb)));
    }
    return instance;
  }

  /**
   * Starts a workflow in the same way as {@code POST /api/v1/workflows/ID/run}.
   *
   * @param more further fields of the start
   */
  Receipt startAgain(InstanceRecord ended, byte[] input, TaggedFields more, Client client) {
    TaggedFields fields = ofRestart(ended.fields(), client);
    if (RestartLosses.lacksTraces(ended)) {
      fields = losses(ended).addTo(fields);
    }
    return send(
        new Earlier(ended.id(), ended.workflow(), ended.fields()),
        input,
        fields.with(more),
        client);
  }

  /**
   * Starts the instance of a skipped start from the dead letters, as a restart does it.
   *
   * @throws RefusedException if its key is still used
   */
  public void startSkipped(UUID id, RequestContent.SkippedStart start, Client client) {
    Earlier skipped = new Earlier(id, start.address().workflow(), start.fields());
    var _ = send(skipped, start.input(), ofRestart(start.fields(), client), client);
  }

  /** Throws the refusal that {@link #startSkipped} would get, and starts nothing. */
  public void checkSkipped(UUID id, RequestContent.SkippedStart start, Client client) {
    Earlier skipped = new Earlier(id, start.address().workflow(), start.fields());
    var _ = send(skipped, start.input(), ofRestart(start.fields(), client).with(TRIAL), client);
  }

  /** Throws the refusal that the delivery of a signal or a cancellation would get. */
  public void checkDelivery(int partition, Command.DeliverDeadLetter delivery) {
    Outcome outcome =
        queries.previewRepair(partition, delivery, gateway.clock().millis()).outcome();
    RefusedException.ifPresent(WorkflowMoves.problem(outcome).orElse(null));
  }

  /** The instance or the skipped start whose place a new instance takes. */
  private record Earlier(UUID id, String workflow, TaggedFields fields) {}

  private static TaggedFields ofRestart(TaggedFields earlier, Client client) {
    return Starter.ofRetry(earlier, client.name())
        .with(Field.MESSAGE, earlier.text(Field.MESSAGE))
        .with(Field.BUSINESS_KEY, earlier.text(Field.BUSINESS_KEY))
        .with(Field.SUBJECT, earlier.text(Field.SUBJECT))
        .with(Field.KEY_LIMIT, earlier.text(Field.KEY_LIMIT))
        .with(Batch.ofRestart(earlier));
  }

  private Receipt send(Earlier earlier, byte[] input, TaggedFields start, Client client) {
    InboundMessage message =
        new InboundMessage(
            0,
            Starter.RETRIES,
            Starter.RETRY_PREFIX + earlier.id,
            null,
            earlier.fields.text(Field.MESSAGE_KEY),
            null,
            input,
            0,
            input.length,
            earlier.workflow,
            start,
            InboundMessage.Format.JSON,
            null,
            false,
            null,
            client,
            false,
            InboundMessage.ALONE,
            false,
            null);
    return gateway.accept(message, gateway.clock().millis());
  }

  Changed<InstanceRecord> started(Receipt receipt) throws IOException {
    return new Changed<>(local(receipt.instances().getFirst()), receipt.position());
  }

  Changed<InstanceRecord> submit(int partition, Command command, UUID id) throws IOException {
    String position = gateway.submit(partition, command);
    return new Changed<>(local(id), position);
  }

  static RefusedException refused(InstanceRecord instance, String why) {
    return new RefusedException(
        ProblemCode.NOT_POSSIBLE.problem(
            "instance %s with the status '%s' %s"
                .formatted(instance.id(), instance.status().word(), why)));
  }
}
