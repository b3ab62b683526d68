package io.distric.workflow.state.requests;

import io.distric.command.Reach;
import io.distric.command.RefusedRecord.InvalidInput;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import io.distric.message.Xxh64;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.OtherInputs;
import io.distric.workflow.state.messages.RoutedSignal;
import io.distric.workflow.state.requests.DeadRequest.Kind;
import java.util.Arrays;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Everything that is needed to show a {@link DeadRequest}, and to deliver it again. */
public sealed interface RequestContent {

  Kind kind();

  Address address();

  /** Returns false if it can only be discarded, whatever the rules and the instances are. */
  default boolean isDeliverable() {
    return switch (this) {
      case LostSignal lost ->
          !lost.isAnswer && (lost.instance != null || lost.routed.key() != null);
      case Invalid(InvalidInput input) -> input.content() != null;
      case SkippedStart _ -> true;
      case Unlisted _ -> false;
    };
  }

  /** Returns the requests that share a part of the limit with this one; null if it has no part. */
  default @Nullable Senders share() {
    Address to = address();
    return switch (this) {
      case LostSignal _ -> new Senders(kind(), to.workflow, to.ruleId, to.instance == null);
      case SkippedStart _ -> new Senders(kind(), to.workflow, to.ruleId, false);
      case Invalid _, Unlisted _ -> null;
    };
  }

  /** Returns a text that is equal for repetitions; null if they cannot be recognized here. */
  default @Nullable String fingerprint() {
    return null;
  }

  /**
   * The sender of a request, and the work to which it belongs. A text is empty if it is unknown.
   *
   * @param key the business key
   */
  record Address(
      String sender,
      String messageId,
      String ruleId,
      String workflow,
      @Nullable String key,
      @Nullable UUID instance) {}

  /**
   * A signal or a cancellation.
   *
   * @param routed has an empty message id and rule if a client has sent the signal directly
   * @param instance the instance that has refused it or left it unused; null for a stray one
   * @param isAnswer whether it answers an approval, and so must not be delivered again
   */
  record LostSignal(RoutedSignal routed, Reach reach, @Nullable UUID instance, boolean isAnswer)
      implements RequestContent {

    @Override
    public Kind kind() {
      return reach.cancels() ? Kind.CANCELLATION : Kind.SIGNAL;
    }

    @Override
    public Address address() {
      return new Address(
          routed.signal().sender(),
          routed.messageId(),
          routed.ruleId(),
          routed.workflow(),
          routed.key(),
          instance);
    }
  }

  /**
   * The signals, cancellations or starts of one rule for one workflow.
   *
   * @param areStray whether they have found no instance
   */
  record Senders(Kind kind, String workflow, String ruleId, boolean areStray) {}

  /** Stands for requests that were only counted, because the list was full. */
  record Unlisted(Senders senders, long count) implements RequestContent {

    @Override
    public Kind kind() {
      return senders.kind;
    }

    @Override
    public Address address() {
      return new Address("", "", senders.ruleId, senders.workflow, null, null);
    }
  }

  /**
   * A start whose key an instance with another input has used.
   *
   * @param address names this other instance
   * @param fields those of the instance that has not started, with the message of a rule
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record SkippedStart(Address address, byte[] input, TaggedFields fields)
      implements RequestContent {

    /** Returns the content for an instance that does not start, because another has its key. */
    public static SkippedStart of(InstanceHeader start, UUID owner) {
      byte[] message = start.message;
      boolean hasMessage = message != null && !Arrays.equals(message, start.input);
      return new SkippedStart(
          new Address(
              start.fields.textOrEmpty(Field.CLIENT),
              start.messageId,
              start.ruleId,
              start.plan.workflow,
              start.start.key(),
              owner),
          start.input,
          hasMessage
              ? start.fields.withBytes(Field.MESSAGE, Objects.requireNonNull(message))
              : start.fields);
    }

    @Override
    public Kind kind() {
      return Kind.START;
    }

    @Override
    public String fingerprint() {
      return address.workflow + '\n' + address.key + '\n' + OtherInputs.hash(input);
    }
  }

  /** Input from a broker or a webhook that is not a valid message. */
  record Invalid(InvalidInput input) implements RequestContent {

    @Override
    public Kind kind() {
      return Kind.INPUT;
    }

    @Override
    public Address address() {
      String id = input.id();
      return new Address(input.client(), id == null ? "" : id, "", "", null, null);
    }

    @Override
    public @Nullable String fingerprint() {
      byte[] content = input.content();
      return input.id() == null || content == null
          ? null
          : input.client() + '\0' + input.id() + '\0' + Xxh64.hash(content, 0, content.length);
    }
  }
}
