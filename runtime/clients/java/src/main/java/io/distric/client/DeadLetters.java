package io.distric.client;

import io.distric.client.model.DeadLetter;
import io.distric.client.model.DeadLetterCause;
import io.distric.client.model.OperationResult;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Finds, retries and discards failed workflow instances, and requests that nothing has used. */
public final class DeadLetters {

  /**
   * Selects dead letters. Null: any.
   *
   * @param workflow id of the workflow
   * @param step name of the step that failed
   * @param errorCode such as {@code timeout}
   * @param others further parameters of the HTTP API, by their names
   */
  public record Filter(
      @Nullable String workflow,
      @Nullable String step,
      @Nullable String errorCode,
      Map<String, String> others) {

    /** Selects all dead letters. */
    public static final Filter ALL = new Filter(null, null, null);

    public Filter {
      others = Map.copyOf(others);
    }

    /** Selects dead letters by their cause. */
    public Filter(@Nullable String workflow, @Nullable String step, @Nullable String errorCode) {
      this(workflow, step, errorCode, Map.of());
    }

    /** Selects those with a business key. */
    public Filter businessKey(@Nullable String key) {
      return where("business_key", key);
    }

    /** Selects as {@link InstanceFilter#search} does. */
    public Filter search(@Nullable String text) {
      return where("search", text);
    }

    /** Selects those whose error message contains a text, in any case. */
    public Filter errorText(@Nullable String text) {
      return where("error_text", text);
    }

    /** Selects as {@link InstanceFilter#endReason} does. */
    public Filter endReason(@Nullable String reason) {
      return where("end_reason", reason);
    }

    /** Selects those that failed at a time or later. */
    public Filter failedFrom(Instant time) {
      return where("failed_from", time.toString());
    }

    /** Selects those that failed before a time. */
    public Filter failedBefore(Instant time) {
      return where("failed_before", time.toString());
    }

    /** Sets a parameter of the HTTP API as text, which the node checks. Null removes it. */
    public Filter where(String parameter, @Nullable String value) {
      Map<String, String> changed = new HashMap<>(others);
      changed.compute(parameter, (name, old) -> value);
      return new Filter(workflow, step, errorCode, changed);
    }

    Parameters conditions() {
      Parameters all = Parameters.NONE;
      for (Map.Entry<String, String> other : others.entrySet()) {
        all = all.with(other.getKey(), other.getValue());
      }
      return Parameters.NONE
          .with("workflow", workflow)
          .with("step", step)
          .with("error_code", errorCode)
          .with(all);
    }
  }

  private final Transport transport;
  private final boolean accepts;

  DeadLetters(Transport transport) {
    this(transport, false);
  }

  private DeadLetters(Transport transport, boolean accepts) {
    this.transport = transport;
    this.accepts = accepts;
  }

  /** Returns a copy that accepts effects, see {@link InstanceHandle#acceptEffects}. */
  public DeadLetters acceptEffects() {
    return new DeadLetters(transport, true);
  }

  /** Groups the dead letters by workflow, step and error code. */
  public List<DeadLetterCause> causes(Filter filter) {
    Request request = Request.state("/dead-letters").query(filter.conditions());
    return transport.list(request, "causes", DeadLetterCause::new);
  }

  /** Lists the dead letters, the last failure first. */
  public Listing<DeadLetter> list(Filter filter) {
    return Listing.of(
            transport, () -> Request.state("/dead-letters/instances"), "instances", DeadLetter::new)
        .where(filter.conditions());
  }

  /** Lists the dead letters in the order of their creation, which is the order to retry them in. */
  public Listing<DeadLetter> listOldestFirst(Filter filter) {
    return list(filter.where("oldest_first", "true"));
  }

  /**
   * Retries up to 1000 instances. Those with one business key continue in the order of their
   * creation.
   *
   * @throws IncompleteException if an instance was refused
   */
  public List<OperationResult> retry(List<String> instanceIds) {
    return change(Request.post("/dead-letters/retry"), instanceIds);
  }

  /**
   * Like {@link #retry}, with the confirmation of {@link InstanceHandle#acceptUnrecordedEffects}.
   */
  public List<OperationResult> retryAcceptingUnrecordedEffects(List<String> instanceIds) {
    return change(
        Request.post("/dead-letters/retry").query(Move.ACCEPT_UNRECORDED, true), instanceIds);
  }

  /**
   * Removes up to 1000 instances from the dead letters, so that they cannot be retried.
   *
   * @throws IncompleteException if an instance was refused
   */
  public List<OperationResult> discard(List<String> instanceIds) {
    return change(Request.post("/dead-letters/discard"), instanceIds);
  }

  /** Returns the results and the effects that {@link #retry} would have, and changes nothing. */
  public List<OperationResult> previewRetry(List<String> instanceIds) {
    return change(
        Request.post("/dead-letters/retry").query("dry_run", true).withoutEffect(), instanceIds);
  }

  /** Does the same for {@link #retryAcceptingUnrecordedEffects}. */
  public List<OperationResult> previewRetryAcceptingUnrecordedEffects(List<String> instanceIds) {
    Request request = Request.post("/dead-letters/retry").query(Move.ACCEPT_UNRECORDED, true);
    return change(request.query("dry_run", true).withoutEffect(), instanceIds);
  }

  /** Returns the results and the effects that {@link #discard} would have, and changes nothing. */
  public List<OperationResult> previewDiscard(List<String> instanceIds) {
    return change(
        Request.post("/dead-letters/discard").query("dry_run", true).withoutEffect(), instanceIds);
  }

  /** Groups the signals, cancellations, starts and input among the dead letters by their causes. */
  public List<DeadLetterCause.OfRequests> requestCauses(Filter filter) {
    Request request = Request.state("/dead-letters").query(filter.conditions());
    return transport.list(request, "request_causes", DeadLetterCause.OfRequests::new);
  }

  /**
   * Lists the signals, cancellations, starts and input, the newest first.
   *
   * @param filter can have a workflow, an error code, a business key, and the other parameters of
   *     {@code GET /api/v1/dead-letters/requests}, such as {@code kind}
   */
  public Listing<DeadLetter.Request> requests(Filter filter) {
    return Listing.of(
            transport,
            () -> Request.state("/dead-letters/requests"),
            "requests",
            DeadLetter.Request::new)
        .where(filter.conditions());
  }

  /** Returns one of the {@link #requests} with its whole content. */
  public DeadLetter.Request request(String id) {
    return transport.call(Request.state("/dead-letters/requests/{}", id), DeadLetter.Request::new);
  }

  /**
   * Delivers up to 1000 {@link #requests} again, the oldest first. A refused one stays in the list.
   *
   * @throws IncompleteException if one was refused
   */
  public List<DeadLetter.Result> deliverRequests(List<String> ids) {
    return changeRequests(Request.post("/dead-letters/requests/deliver"), ids);
  }

  /** Returns the results that {@link #deliverRequests} would have, and changes nothing. */
  public List<DeadLetter.Result> previewDelivery(List<String> ids) {
    return changeRequests(
        Request.post("/dead-letters/requests/deliver").query("dry_run", true).withoutEffect(), ids);
  }

  /**
   * Removes up to 1000 {@link #requests}.
   *
   * @throws IncompleteException if one was refused
   */
  public List<DeadLetter.Result> discardRequests(List<String> ids) {
    return changeRequests(Request.post("/dead-letters/requests/discard"), ids);
  }

  private List<DeadLetter.Result> changeRequests(Request request, List<String> ids) {
    List<DeadLetter.Result> results =
        transport.list(request.json(Map.of("ids", ids)), "results", DeadLetter.Result::new);
    if (!request.isRead()) {
      IncompleteException.checkChanges(results);
    }
    return results;
  }

  private List<OperationResult> change(Request request, List<String> ids) {
    List<OperationResult> results =
        transport.list(
            request.query(Move.ACCEPT, accepts ? true : null).json(Map.of("instances", ids)),
            "results",
            OperationResult::new);
    if (!request.isRead()) {
      IncompleteException.checkChanges(results);
    }
    return results;
  }
}
