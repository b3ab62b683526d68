package io.distric.backup.store;

import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A store in which tests can act before each call.
 *
 * @param objects several stores can share them
 */
record MemoryStore(NavigableMap<String, byte[]> objects, Hook hook) implements ObjectStore {

  /** Runs before a call, which fails if this throws. */
  interface Hook {
    void before(String call, String name) throws IOException;
  }

  @Override
  public void put(String name, byte[] content, int length) throws IOException {
    hook.before("put", name);
    objects.put(name, Arrays.copyOf(content, length));
  }

  @Override
  public Optional<byte[]> get(String name) throws IOException {
    hook.before("get", name);
    return Optional.ofNullable(objects.get(name));
  }

  @Override
  public void list(String folder, Listing listing) throws IOException {
    hook.before("list", folder);
    for (Map.Entry<String, byte[]> object : new TreeMap<>(objects).entrySet()) {
      if (object.getKey().startsWith(folder)) {
        listing.object(object.getKey(), object.getValue().length);
      }
    }
  }

  @Override
  public void delete(String name) throws IOException {
    hook.before("delete", name);
    objects.remove(name);
  }

  @Override
  public void close() {}
}
