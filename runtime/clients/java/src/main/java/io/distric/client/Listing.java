package io.distric.client;

import io.distric.client.json.JsonMap;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * A list that the node divides into pages. Immutable. Each iteration begins again, and requests a
 * page when it needs the first item of it.
 *
 * @param <T> type of the items
 */
public final class Listing<T> implements Iterable<T> {

  private final Function<Parameters, Page<T>> pages;
  private final Parameters filter;
  private final @Nullable Integer pageSize;
  private final @Nullable String cursor;

  private Listing(
      Function<Parameters, Page<T>> pages,
      Parameters filter,
      @Nullable Integer pageSize,
      @Nullable String cursor) {
    this.pages = pages;
    this.filter = filter;
    this.pageSize = pageSize;
    this.cursor = cursor;
  }

  /** Creates a list that needs no position. */
  static <T> Listing<T> of(
      Transport transport, String path, String field, Function<JsonMap, T> as) {
    return of(transport, () -> Request.get(path), field, as);
  }

  /**
   * Creates a list.
   *
   * @param request creates the request for a page, without its parameters
   * @param field name of the items in each page
   */
  static <T> Listing<T> of(
      Transport transport, Supplier<Request> request, String field, Function<JsonMap, T> as) {
    Function<Parameters, Page<T>> pages =
        query ->
            transport.call(
                request.get().query(query), page -> new Page<>(page.objects(field, as), page));
    return new Listing<>(pages, Parameters.NONE, null, null);
  }

  Listing<T> where(Parameters conditions) {
    return new Listing<>(pages, conditions, pageSize, cursor);
  }

  /** Returns this list with a maximum number of items in a page: 1 to 1000. Default: 100. */
  public Listing<T> pageSize(int items) {
    return new Listing<>(pages, filter, items, cursor);
  }

  /** Returns this list from the page with a cursor of {@link Page#next}; null: from the start. */
  public Listing<T> from(@Nullable String cursor) {
    return new Listing<>(pages, filter, pageSize, cursor);
  }

  /** Requests the first page. */
  public Page<T> page() {
    return pages.apply(Parameters.NONE.with("limit", pageSize).with(filter).with("cursor", cursor));
  }

  /** Returns the pages, each of which is requested when the iteration reaches it. */
  public Iterable<Page<T>> pages() {
    return PageIterator::new;
  }

  @Override
  public Iterator<T> iterator() {
    return new ItemIterator();
  }

  /** Returns the items as a lazy stream. */
  public Stream<T> stream() {
    return StreamSupport.stream(spliterator(), false);
  }

  /** Requests all pages, and returns their items. */
  public List<T> toList() {
    return stream().toList();
  }

  private final class PageIterator implements Iterator<Page<T>> {
    private Optional<Listing<T>> rest = Optional.of(Listing.this);

    @Override
    public boolean hasNext() {
      return rest.isPresent();
    }

    @Override
    public Page<T> next() {
      Page<T> page = rest.orElseThrow().page();
      rest = page.next().map(Listing.this::from);
      return page;
    }
  }

  private final class ItemIterator implements Iterator<T> {
    private final PageIterator rest = new PageIterator();
    private Iterator<T> items = Collections.emptyIterator();

    @Override
    public boolean hasNext() {
      while (!items.hasNext() && rest.hasNext()) {
        items = rest.next().items().iterator();
      }
      return items.hasNext();
    }

    @Override
    public T next() {
      if (!hasNext()) {
        throw new NoSuchElementException("the list has no more items");
      }
      return items.next();
    }
  }
}
