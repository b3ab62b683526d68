package io.distric.dsl.match;

/**
 * Reports that a message was rejected before any rule was evaluated. It has no stack trace, because
 * it is an ordinary reply to the sender.
 */
public final class MalformedMessage extends Exception {

  private static final long serialVersionUID = 1L;

  private final Kind kind;
  private final int position;
  private final String pointer;

  /**
   * Creates the error.
   *
   * @param message one sentence for the sender
   * @param position byte offset from the start of the message
   * @param pointer JSON pointer to the innermost value that contains the error
   */
  public MalformedMessage(Kind kind, String message, int position, String pointer) {
    super(message, null, false, false);
    this.kind = kind;
    this.position = position;
    this.pointer = pointer;
  }

  public Kind kind() {
    return kind;
  }

  public int position() {
    return position;
  }

  public String pointer() {
    return pointer;
  }

  /** Kinds of errors. Each has its own problem code and HTTP status. */
  public enum Kind {
    /** Not JSON: 400. */
    SYNTAX,
    /** Bytes that are not UTF-8: 400. */
    ENCODING,
    /** JSON, but not an object: 400. */
    NOT_AN_OBJECT,
    /** A duplicate key in an object: 400. */
    DUPLICATE_KEY,
    /** Nested deeper than the limit: 400. */
    TOO_DEEP,
    /** A number with more than 100 digits, or a scale above 400: 422. */
    NUMBER_RANGE,
    /** More or longer elements than the limits allow: 413. */
    TOO_LARGE,
    /** A {@code message_id} that is not a text or is too long: 422. */
    MESSAGE_ID,
    /** A field that does not fit the type of its message, such as a Protobuf type: 422. */
    WRONG_TYPE,
    /** A message whose Protobuf type is unknown: 422. */
    UNKNOWN_TYPE
  }
}
