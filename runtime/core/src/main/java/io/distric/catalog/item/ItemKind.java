package io.distric.catalog.item;

import io.distric.dsl.ast.DeclarationKind;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Kind of a catalog item. Ordinals are part of stored data: only append constants. */
public enum ItemKind {
  /** Structure of messages. */
  SCHEMA,
  /** Named value. */
  CONSTANT,
  /** Named list. */
  LIST,
  RULE,
  WORKFLOW,
  /** Rows that rules look up by a key. */
  TABLE,
  /** Named expression with parameters. */
  MACRO,
  /** Rules that run in a defined order, as a directed graph. */
  CHAIN,
  /** Times at which a workflow is started. */
  SCHEDULE,
  /** Protobuf types of messages. Not written in rule files. */
  DESCRIPTOR,
  /** Address at which signed webhooks arrive. */
  ENDPOINT,
  /** Address and authentication of a server. */
  CONNECTION,
  /** Counts and sums of recent messages. */
  WINDOW,
  /** Rows with conditions and results. */
  DECISION,
  /** Trees that a library has trained. */
  MODEL;

  private static final List<ItemKind> ALL = List.of(values());

  /** Name in the API and in messages. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The kind of the declarations that become such items; empty for descriptors. */
  public Optional<DeclarationKind> declaration() {
    return this == DESCRIPTOR ? Optional.empty() : Optional.of(DeclarationKind.valueOf(name()));
  }

  /** Finds a kind by its name in the API. */
  public static Optional<ItemKind> find(String word) {
    return ALL.stream().filter(kind -> kind.word().equals(word)).findFirst();
  }

  /** Returns the number in the stored format. */
  @SuppressWarnings("EnumOrdinal") // the order is fixed, see above
  public int number() {
    return ordinal();
  }

  public static ItemKind of(int number) throws IOException {
    if (number < 0 || number >= ALL.size()) {
      throw new IOException(
          "the catalog has an entry of unknown type %d; it is damaged or from a newer release"
              .formatted(number));
    }
    return ALL.get(number);
  }
}
