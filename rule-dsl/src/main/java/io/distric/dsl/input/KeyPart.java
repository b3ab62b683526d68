package io.distric.dsl.input;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.expand.WindowRead;
import java.util.List;
import java.util.Optional;

/**
 * A part of the key by which rules read a window.
 *
 * @param read see {@link WindowRead#name}
 * @param on the schema of the messages that have this key; empty for all messages
 * @param fields the undeclared fields that give the part its value
 */
public record KeyPart(String read, Optional<String> on, Expr value, List<NumberField> fields) {

  public KeyPart {
    fields = List.copyOf(fields);
  }
}
