package io.distric.verticle.ingest.webhook;

import io.distric.api.Problem;
import io.distric.api.Reply;
import io.distric.command.MessageContext;
import io.distric.command.RefusedRecord;
import io.distric.command.RefusedRecord.InvalidInput;
import io.distric.endpoint.EndpointList.Element;
import io.distric.endpoint.EndpointMessage;
import io.distric.verticle.running.InvalidInputs;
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

  /** Completes when the refused elements are stored, or with the reason why one is not. */
  CompletableFuture<Optional<Problem>> keep(List<Reply> replies) {
    List<CompletableFuture<Optional<Problem>>> sent = new ArrayList<>();
    for (int i = 0; i < replies.size(); i++) {
      if (replies.get(i) instanceof Problem why && inputs.areKept()) {
        sent.add(inputs.keep(input(i, why)));
      }
    }
    return CompletableFuture.allOf(sent.toArray(CompletableFuture<?>[]::new))
        .thenApply(_ -> sent.stream().flatMap(it -> it.resultNow().stream()).findFirst());
  }

  private InvalidInput input(int index, Problem why) {
    EndpointMessage message =
        switch (elements.get(index)) {
          case Element.Valid(var valid) -> valid;
          case Element.Invalid(var json, _) -> new EndpointMessage(json, null, null);
        };
    RefusedRecord origin = new RefusedRecord(client, index, 0, why.code(), why.detail());
    return new InvalidInput(
        client, origin, message.id(), message.key(), null, context, message.json());
  }
}
