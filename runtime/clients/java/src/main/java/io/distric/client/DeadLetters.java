package io.distric.client;

import io.distric.client.model.DeadLetter;
import io.distric.client.model.DeadLetterCause;
import io.distric.client.model.OperationResult;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Finds, retries and discards failed workflow instances. */
public final class DeadLetters {

  /**
   * Selects dead letters. Null: any.
   *
   * @param workflow id of the workflow
   * @param step name of the step that failed
   * @param errorCode such as {@code timeout}
   */
  public record Filter(
      @Nullable String workflow, @Nullable String step, @Nullable String errorCode) {

    /** Selects all dead letters. */
    public static final Filter ALL = new Filter(null, null, null);

    Parameters conditions() {
      return Parameters.NONE
          .with("workflow", workflow)
          .with("step", step)
          .with("error_code", errorCode);
    }
  }

  private final Transport transport;

  DeadLetters(Transport transport) {
    this.transport = transport;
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

  /** Retries up to 1000 instances. */
  public List<OperationResult> retry(List<String> instanceIds) {
    return change(Request.post("/dead-letters/retry"), instanceIds);
  }

  /** Removes up to 1000 instances from the dead letters, so that they cannot be retried. */
  public List<OperationResult> discard(List<String> instanceIds) {
    return change(Request.post("/dead-letters/discard"), instanceIds);
  }

  private List<OperationResult> change(Request request, List<String> ids) {
    return transport.list(request.json(Map.of("instances", ids)), "results", OperationResult::new);
  }
}
