package io.distric.verticle.catalog;

import io.distric.catalog.item.ItemKey;
import io.distric.catalog.item.ItemKind;
import io.distric.dsl.source.SourceText;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.Parameters;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads a request that names items of the catalog. The parameter {@code form} of each method tells
 * the client what the body should look like.
 */
final class NamedItems {

  static final int BODY_BYTES_MAX = 1 << 20;
  private static final int ITEMS_MAX = 1_000;

  private NamedItems() {}

  static JsonObject body(SourceText source, String form) {
    try {
      return new JsonObject(source.text());
    } catch (DecodeException _) {
      throw malformed(form);
    }
  }

  /** Reads the field {@code items}. */
  static List<ItemKey> in(JsonObject body, String form) {
    if (!(body.getValue("items") instanceof JsonArray items)
        || items.isEmpty()
        || items.size() > ITEMS_MAX) {
      throw malformed(form);
    }
    return items.stream().map(item -> key(item, form)).toList();
  }

  private static ItemKey key(@Nullable Object item, String form) {
    if (!(item instanceof JsonObject fields
        && fields.size() == 2
        && fields.getValue("kind") instanceof String kind
        && fields.getValue("id") instanceof String id)) {
      throw malformed(form);
    }
    return new ItemKey(ItemKind.find(kind).orElseThrow(NamedItems::unknownKind), id);
  }

  private static RefusedException unknownKind() {
    List<String> kinds = Arrays.stream(ItemKind.values()).map(ItemKind::word).toList();
    return Parameters.bad("the \"kind\" of an item must be one of " + String.join(", ", kinds));
  }

  static RefusedException malformed(String form) {
    return Parameters.bad("%s, with 1 to %d items".formatted(form, ITEMS_MAX));
  }
}
