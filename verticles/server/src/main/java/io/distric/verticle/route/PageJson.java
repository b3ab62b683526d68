package io.distric.verticle.route;

import io.distric.codec.JsonText;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Writes a page of a list, with the cursor of the next page. */
public final class PageJson {

  private PageJson() {}

  /**
   * Writes a page at the end of an object, and closes the object.
   *
   * @param out open object
   * @param name name of the field with the items
   * @param items the items of this page and of all following ones
   * @param limit maximum number of items on the page
   * @param write writes an item
   * @param cursor returns the position of an item, which the next request contains
   */
  public static <T> JsonText end(
      JsonText out,
      String name,
      Stream<T> items,
      int limit,
      Consumer<T> write,
      Function<T, Object> cursor) {
    List<T> found = items.limit(limit + 1L).toList();
    List<T> page = found.subList(0, Math.min(limit, found.size()));
    out.name(name).list();
    page.forEach(write);
    boolean more = found.size() > limit;
    String next = more ? Parameters.cursor(cursor.apply(page.getLast()).toString()) : null;
    return out.endList().name("next").text(next).endObject();
  }
}
