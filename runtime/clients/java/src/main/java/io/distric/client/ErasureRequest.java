package io.distric.client;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Selects the data that {@link BulkActions#erase} erases. Immutable. */
public final class ErasureRequest {

  private final Map<String, Object> body;
  private final @Nullable String id;

  private ErasureRequest(Map<String, Object> body, @Nullable String id) {
    this.body = body;
    this.id = id;
  }

  /** Selects the instances with a label. */
  public static ErasureRequest label(String name, String value) {
    return new ErasureRequest(Map.of("label", name + ":" + value), null);
  }

  /** Selects the instances and signals of a workflow with a business key. */
  public static ErasureRequest businessKey(String workflow, String key) {
    return new ErasureRequest(Map.of("business_key", key), null).with("workflow", workflow);
  }

  /**
   * Selects a message, and the instances that it has started.
   *
   * @param client the client that has sent it; null: the messages of all clients with this id
   */
  public static ErasureRequest message(String id, @Nullable String client) {
    ErasureRequest request = new ErasureRequest(Map.of("message", id), null);
    return client == null ? request : request.with("client", client);
  }

  /** Selects the messages whose schema names a subject with this value, and their instances. */
  public static ErasureRequest subject(String value) {
    return new ErasureRequest(Map.of("subject", value), null);
  }

  /** Cancels the selected open instances first. Without this, they make the erasure fail. */
  public ErasureRequest cancel() {
    return with("cancel", true);
  }

  /** Changes nothing. The action counts the data, and names what it would leave. */
  public ErasureRequest dryRun() {
    return with("dry_run", true);
  }

  /** Sets the idempotency key. Without one, only the attempts of one call share a key. */
  public ErasureRequest id(@Nullable String key) {
    return new ErasureRequest(body, key);
  }

  private ErasureRequest with(String key, Object value) {
    Map<String, Object> changed = new LinkedHashMap<>(body);
    changed.put(key, value);
    return new ErasureRequest(changed, id);
  }

  Request addTo(Request request, Transport transport) {
    return request.json(body).id(transport.idOrNew(id));
  }
}
