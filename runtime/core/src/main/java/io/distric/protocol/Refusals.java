package io.distric.protocol;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.match.Violation;
import io.distric.dsl.value.ValueTooLargeException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts errors of the message parser to replies for the client. */
public final class Refusals {

  /** The reply of a stored message stays in memory as long as its id. */
  private static final int REPLY_BYTES_MAX = 16 << 10;

  private Refusals() {}

  /** Returns why the reply of rules cannot be sent; null if it can, or if there is none. */
  public static @Nullable Problem ofReply(byte @Nullable [] reply) {
    if (reply == null || reply.length <= REPLY_BYTES_MAX) {
      return null;
    }
    return ProblemCode.REPLY_TOO_LARGE.problem(
        "the reply of the rules has %d bytes, but %d are allowed; let the rules reply with fewer or shorter values"
            .formatted(reply.length, REPLY_BYTES_MAX));
  }

  /** Returns the reply to a message whose rules compute too much. */
  public static Problem of(ValueTooLargeException error) {
    return ProblemCode.VALUE_TOO_LARGE.problem(String.valueOf(error.getMessage()));
  }

  /** Returns the reply to an invalid message in JSON. */
  public static Problem of(MalformedMessage error) {
    return of(error, InboundMessage.Format.JSON);
  }

  /** Returns the reply to an invalid message. */
  public static Problem of(MalformedMessage error, InboundMessage.Format format) {
    if (error.kind() == MalformedMessage.Kind.UNKNOWN_TYPE) {
      return ProblemCode.UNKNOWN_MESSAGE_TYPE.problem(String.valueOf(error.getMessage()));
    }
    // Position 0: the whole message is too large, and not a part of it.
    boolean whole = error.kind() == MalformedMessage.Kind.TOO_LARGE && error.position() == 0;
    String place = whole ? "" : ", at byte " + error.position();
    return code(error.kind(), format).at(error.getMessage() + place, error.pointer());
  }

  private static ProblemCode malformed(InboundMessage.Format format) {
    return switch (format) {
      case JSON, BYTES -> ProblemCode.MALFORMED_JSON;
      case MESSAGE_PACK -> ProblemCode.MALFORMED_MESSAGE_PACK;
      case PROTOBUF -> ProblemCode.MALFORMED_PROTOBUF;
    };
  }

  /** Returns the reply to a message that violates its schema. */
  public static Problem of(List<Violation> violations) {
    Violation first = violations.getFirst();
    String detail = first.sentence();
    if (violations.size() > 1) {
      detail += "; the message has " + violations.size() + " such errors";
    }
    return ProblemCode.INVALID_MESSAGE.at(detail, first.pointer());
  }

  private static ProblemCode code(MalformedMessage.Kind kind, InboundMessage.Format format) {
    return switch (kind) {
      case SYNTAX -> malformed(format);
      case ENCODING -> ProblemCode.NOT_UTF8;
      case NOT_AN_OBJECT -> ProblemCode.NOT_AN_OBJECT;
      case DUPLICATE_KEY -> ProblemCode.DUPLICATE_KEY;
      case TOO_DEEP -> ProblemCode.TOO_DEEP;
      case NUMBER_RANGE -> ProblemCode.NUMBER_RANGE;
      case TOO_LARGE -> ProblemCode.MESSAGE_TOO_LARGE;
      case MESSAGE_ID -> ProblemCode.MESSAGE_ID;
      case WRONG_TYPE -> ProblemCode.INVALID_MESSAGE;
      case UNKNOWN_TYPE -> ProblemCode.UNKNOWN_MESSAGE_TYPE;
    };
  }
}
