package io.distric.dsl.ast;

import io.distric.dsl.source.Span;
import java.util.List;
import java.util.Optional;

/**
 * Declares the fields of a type of message.
 *
 * @param name unique in a catalog
 * @param fields the declared fields. The list also passes {@link #subject} and {@link #isMessage}
 *     on to a copy
 * @param match condition that selects the schema for messages that declare no type
 * @param key path of the field with the partition key. It has no effect in this release: nodes use
 *     the key that the sender gives
 */
public record Schema(
    String name,
    List<Field> fields,
    Optional<Expr> match,
    Optional<Expr.Path> key,
    Comments comments,
    Span span)
    implements Commented<Schema> {

  /** The word that names the {@link #subject}, in all forms of the language. */
  public static final String SUBJECT = "subject";

  /** The keyword of a schema that {@link #isMessage}, and its key in YAML and JSON. */
  public static final String MESSAGE = "message";

  public Schema {
    fields = LaterClauses.SCHEMA.stored(fields);
  }

  /** A schema without comments. */
  public Schema(
      String name, List<Field> fields, Optional<Expr> match, Optional<Expr.Path> key, Span span) {
    this(name, fields, match, key, Comments.NONE, span);
  }

  @Override
  public List<Field> fields() {
    return LaterClauses.SCHEMA.hiding(fields);
  }

  /** The path of the field that identifies the person whom a message is about. */
  public Optional<Expr.Path> subject() {
    return LaterClauses.SCHEMA.find(fields, LaterClauses.SUBJECT);
  }

  /** Returns a copy with another {@link #subject}. */
  public Schema withSubject(Optional<Expr.Path> path) {
    List<Field> all = LaterClauses.SCHEMA.with(fields, LaterClauses.SUBJECT, path);
    return new Schema(name, all, match, key, comments, span);
  }

  /** Returns whether this is a declaration {@code message}, whose fields are always enforced. */
  public boolean isMessage() {
    return LaterClauses.SCHEMA.find(fields, LaterClauses.MESSAGE).isPresent();
  }

  /** Returns a copy that is declared with {@code message}, or else with {@code schema}. */
  public Schema asMessage(boolean isMessage) {
    Optional<String> keyword = isMessage ? Optional.of(MESSAGE) : Optional.empty();
    List<Field> all = LaterClauses.SCHEMA.with(fields, LaterClauses.MESSAGE, keyword);
    return new Schema(name, all, match, key, comments, span);
  }

  /** Returns a copy with another {@link #match}. */
  public Schema withMatch(Optional<Expr> condition) {
    return new Schema(name, fields, condition, key, comments, span);
  }

  @Override
  public Schema withComments(Comments others) {
    return new Schema(name, fields, match, key, others, span);
  }

  /**
   * A field of a schema, or a parameter of a workflow.
   *
   * @param optional whether the field may be missing
   * @param fallback value of a missing field
   */
  public record Field(String name, Type type, boolean optional, Optional<Expr> fallback) {}

  /** The type of a field. */
  public sealed interface Type {
    /** Types without parts. */
    enum Scalar implements Type {
      STRING,
      /** Whole number. */
      INT,
      /** Exact decimal. */
      DECIMAL,
      /** True or false. */
      BOOLEAN,
      /** Point in time; an ISO 8601 text in JSON. */
      TIMESTAMP,
      DURATION,
      ANY
    }

    /**
     * An enumeration of texts.
     *
     * @param values the possible values, in order
     */
    record Enumeration(List<String> values) implements Type {
      public Enumeration {
        values = List.copyOf(values);
      }
    }

    /** A list. */
    record ListType(Type element) implements Type {}

    /** A map with texts as keys. */
    record MapType(Type value) implements Type {}

    /** An object. */
    record ObjectType(List<Field> fields) implements Type {
      public ObjectType {
        fields = List.copyOf(fields);
      }
    }
  }
}
