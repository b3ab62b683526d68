package io.distric.erasure;

import io.distric.command.Erasure;
import io.distric.command.Labels;
import io.distric.command.MessageContext;
import io.distric.command.RefusedRecord.InvalidInput;
import io.distric.command.TaggedFields;
import io.distric.workflow.state.requests.DeadRequest;
import io.distric.workflow.state.requests.RequestContent;
import io.distric.workflow.state.requests.RequestContent.Address;
import io.distric.workflow.state.steps.SignalStart;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides which dead letters that are not instances belong to an erasure. They can outlast the
 * journal, and no rule has read an invalid input, so their own content counts too.
 *
 * @param isOwnKey tells whether only selected instances have a workflow and a business key
 * @param named the messages that the selector has found, each as its client and id
 */
record RequestSearch(
    Selection selection,
    ErasureSearch.Subject subject,
    Predicate<List<String>> isOwnKey,
    Set<List<String>> named) {

  boolean selects(DeadRequest request) {
    Address address = request.content().address();
    UUID instance = address.instance();
    if (named.contains(List.of(address.sender(), address.messageId()))
        || (instance != null
            && (selection.has(instance) || selection.earlier.hasInstance(instance)))) {
      return true;
    }
    return request.at() <= selection.erasure.time()
        && (selects(address) || selects(request.content()));
  }

  private boolean selects(Address address) {
    Erasure erasure = selection.erasure;
    String key = address.key();
    return erasure.selectsMessage(address.sender(), address.messageId())
        || (key != null && erasure.kind() == Erasure.Kind.SUBJECT && erasure.hasValue(key))
        || (key != null
            && (erasure.selectsKey(address.workflow(), key)
                || isOwnKey.test(List.of(address.workflow(), key))));
  }

  private boolean selects(RequestContent content) {
    return switch (content) {
      case RequestContent.LostSignal lost -> {
        SignalStart start = lost.routed().signal().start();
        yield selection.erasure.selects(lost.reach().labels())
            || (start != null && selects(start.origin().fields()))
            || (selection.erasure.kind() == Erasure.Kind.SUBJECT
                && subject.content().test("", lost.routed().signal().payload()));
      }
      case RequestContent.SkippedStart start -> selects(start.fields());
      case RequestContent.Invalid(InvalidInput input) -> mentions(input);
      case RequestContent.Unlisted _ -> false;
    };
  }

  private boolean mentions(InvalidInput input) {
    MessageContext context = input.context();
    Stream<String> texts =
        Stream.concat(
            Stream.concat(
                Stream.ofNullable(input.key()),
                Stream.of(input.origin().part(), input.origin().detail())),
            context == null
                ? Stream.empty()
                : Stream.concat(
                    Stream.ofNullable(context.source()), context.headers().values().stream()));
    return Stream.concat(
            Stream.ofNullable(input.content()),
            texts.map(it -> it.getBytes(StandardCharsets.UTF_8)))
        .anyMatch(bytes -> subject.content().test(input.client(), bytes));
  }

  private boolean selects(TaggedFields fields) {
    return selection.erasure.selects(Labels.of(fields)) || subject.fields().test(fields);
  }
}
