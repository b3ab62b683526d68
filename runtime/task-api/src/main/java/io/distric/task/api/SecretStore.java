package io.distric.task.api;

import java.io.IOException;
import java.util.Optional;

/**
 * Supplies the values for {@code secret("name")}, for example from a vault. Found by {@link
 * java.util.ServiceLoader}. A node creates one instance, which many threads use at the same time.
 */
public interface SecretStore {

  /**
   * Returns the current value of a secret.
   *
   * <p>Called for each attempt of a task that uses the secret, unless {@code secrets.dir} or the
   * environment has it. It is never called on an event loop, so blocking is allowed. A store that
   * is slow should have a cache.
   *
   * @param name letters, digits, {@code _}, {@code -} and {@code .}
   * @return empty if this store does not have the secret
   * @throws IOException if the store is unavailable. Users see the message, so it must not contain
   *     a secret
   */
  Optional<String> read(String name) throws IOException, InterruptedException;
}
