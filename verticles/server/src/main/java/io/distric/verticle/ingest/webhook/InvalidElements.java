package io.distric.verticle.ingest.webhook;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.api.Reply;
import io.distric.command.MessageContext;
import io.distric.command.RefusedRecord;
import io.distric.command.RefusedRecord.InvalidInput;
import io.distric.endpoint.EndpointList.Element;
import io.distric.endpoint.EndpointMessage;
import io.distric.endpoint.EndpointRefusal;
import io.distric.endpoint.EndpointRefusal.Reason;
import io.distric.message.Xxh64;
import io.distric.verticle.running.InvalidInputs;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the invalid elements of a request that gets a success, because its sender forgets them.
 *
 * @param client name of the endpoint as a sender
 */
record InvalidElements(
    InvalidInputs inputs, String client, @Nullable MessageContext context, List<Element> elements) {

  /** A list that looks valid is admitted up to this multiple of the limit of the dead letters. */
  private static final int RESERVE_FACTOR = 2;

  private static final int RETRY_SECONDS = 10;

  /**
   * Refuses the request if the dead letters have no room. This must precede its valid elements,
   * which a repetition would run again. Schemas refuse an element only later, hence the reserve.
   */
  void admit() throws EndpointRefusal {
    boolean looksValid = elements.stream().allMatch(Element.Valid.class::isInstance);
    Optional<String> noRoom = inputs.noRoom(client, looksValid ? RESERVE_FACTOR : 1);
    if (noRoom.isPresent()) {
      throw new EndpointRefusal(
          Reason.LIMIT, ProblemCode.REPEAT_ENDPOINT_REQUEST.retry(noRoom.get(), RETRY_SECONDS));
    }
  }

  /** Completes when the refused elements are stored, or with the reason why one is not. */
  CompletableFuture<Optional<Problem>> keep(List<Reply> replies) {
    List<CompletableFuture<Optional<Problem>>> sent = new ArrayList<>();
    String request = replies.stream().anyMatch(Problem.class::isInstance) ? requestId() : null;
    for (int i = 0; i < replies.size(); i++) {
      if (replies.get(i) instanceof Problem why && inputs.areKept()) {
        sent.add(inputs.keep(input(i, why, request), true));
      }
    }
    return CompletableFuture.allOf(sent.toArray(CompletableFuture<?>[]::new))
        .thenApply(_ -> sent.stream().flatMap(it -> it.resultNow().stream()).findFirst());
  }

  /** Returns a name for the request from the ids of its elements; null if they have none. */
  private @Nullable String requestId() {
    StringBuilder ids = new StringBuilder();
    for (Element element : elements) {
      if (element instanceof Element.Valid(var message) && message.id() != null) {
        ids.append(message.id()).append('\n');
      }
    }
    byte[] bytes = ids.toString().getBytes(StandardCharsets.UTF_8);
    return ids.isEmpty() ? null : "list-" + Long.toHexString(Xxh64.hash(bytes, 0, bytes.length));
  }

  private InvalidInput input(int index, Problem why, @Nullable String request) {
    EndpointMessage message =
        switch (elements.get(index)) {
          case Element.Valid(var valid) -> valid;
          case Element.Invalid(var json, _) ->
              new EndpointMessage(json, request == null ? null : request + "#" + index, null);
        };
    RefusedRecord origin = new RefusedRecord(client, index, 0, why.code(), why.detail());
    return new InvalidInput(
        client, origin, message.id(), message.key(), null, context, message.json());
  }
}
