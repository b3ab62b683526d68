package io.distric.client;

import io.distric.client.json.Json;
import io.distric.client.model.Namespace;
import io.distric.client.model.NamespaceCopies;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Lists and manages the namespaces of the cluster. Changes need an administrator of the namespace
 * {@code default}. These calls do not depend on the namespace that the client has chosen.
 */
public final class Namespaces {

  /**
   * The budget of a namespace at each of its coordinators. Null keeps the current value, or the
   * default for a new namespace.
   *
   * @param memoryPercent its part of the memory; default: 4
   * @param ratePerSecond messages a second; default: 0, which means no limit
   */
  public record Limits(@Nullable Integer memoryPercent, @Nullable Integer ratePerSecond) {

    /** Sets no value. */
    public static final Limits NONE = new Limits(null, null);

    private Map<String, Object> fields() {
      Map<String, Object> fields = new LinkedHashMap<>();
      if (memoryPercent != null) {
        fields.put("memory_percent", memoryPercent);
      }
      if (ratePerSecond != null) {
        fields.put("rate_per_second", ratePerSecond);
      }
      return fields;
    }
  }

  private final Transport transport;

  Namespaces(Transport transport) {
    this.transport = transport.in(ChosenNamespace.NONE);
  }

  /** Lists the namespaces that this client may use. */
  public List<Namespace> list() {
    return transport.list(Request.get("/namespaces"), "namespaces", Namespace::new);
  }

  /** Creates a namespace with the default limits, on coordinators that the cluster chooses. */
  public Namespace create(String name) {
    return create(name, List.of(), Limits.NONE);
  }

  /**
   * Creates a namespace, and returns when it works at the running coordinators.
   *
   * @param coordinators node ids; empty: the cluster chooses up to three
   */
  public Namespace create(String name, List<String> coordinators, Limits limits) {
    return create(name, coordinators, limits, List.of());
  }

  /**
   * Creates a namespace in which fields select the partition of a message without a key.
   *
   * @param partitionBy fields such as {@code data.id}; the list cannot be changed
   */
  public Namespace create(
      String name, List<String> coordinators, Limits limits, List<String> partitionBy) {
    return send(name, coordinators, limits.fields(), partitionBy);
  }

  /**
   * Creates a namespace with its own number of partitions.
   *
   * @param partitionBy fields such as {@code data.id}; the list can be empty
   * @param partitions from 1 to 16; the number cannot be changed
   */
  public Namespace create(
      String name,
      List<String> coordinators,
      Limits limits,
      List<String> partitionBy,
      int partitions) {
    Map<String, Object> body = limits.fields();
    body.put("partitions", partitions);
    return send(name, coordinators, body, partitionBy);
  }

  private Namespace send(
      String name, List<String> coordinators, Map<String, Object> body, List<String> partitionBy) {
    body.put("name", name);
    if (!partitionBy.isEmpty()) {
      body.put("partition_by", partitionBy);
    }
    if (!coordinators.isEmpty()) {
      body.put("coordinators", coordinators);
    }
    return transport.call(Request.post("/namespaces").json(body), Namespace::new);
  }

  /**
   * Begins to move a namespace to other coordinators. It works meanwhile. The placement has ended
   * when {@link #list} shows the state {@code ready}.
   *
   * @param coordinators node ids
   */
  public Namespace place(String name, List<String> coordinators) {
    Request request = Request.post("/namespaces/{}/place", name).repeatable();
    return transport.call(request.json(Map.of("coordinators", coordinators)), Namespace::new);
  }

  /** Changes the memory or the rate of a namespace. */
  public Namespace limit(String name, Limits limits) {
    Request request = Request.post("/namespaces/{}/limit", name).repeatable();
    return transport.call(request.json(limits.fields()), Namespace::new);
  }

  /** Describes the data that each coordinator has of a namespace. */
  public NamespaceCopies copies(String name) {
    return transport.call(Request.get("/namespaces/{}/copies", name), NamespaceCopies::new);
  }

  /**
   * Lets a namespace that has lost its majority continue with the copy of one coordinator. Data
   * that only the others have is lost.
   *
   * @param from node id of this coordinator
   * @param confirmation the name again; the node refuses any other text
   * @param acceptOld whether a copy with warnings may be used
   */
  public Namespace recover(String name, String from, String confirmation, boolean acceptOld) {
    Map<String, Object> body =
        Map.of("from", from, "confirm", confirmation, "accept_old", acceptOld);
    return transport.call(Request.post("/namespaces/{}/recover", name).json(body), Namespace::new);
  }

  /**
   * Deletes a namespace with all its data and keys. This cannot be undone.
   *
   * @param confirmation the name again; the node refuses any other text
   */
  public void delete(String name, String confirmation) {
    transport.read(
        Request.delete("/namespaces/{}", name).query("confirm", confirmation), text -> text);
  }

  /**
   * Does the same as {@link #delete}, and describes the secrets, settings and folders that remain
   * on the coordinators. They apply to the next namespace with this name. A node of an older
   * release describes none.
   */
  public List<String> deleteAndReport(String name, String confirmation) {
    return transport.read(
        Request.delete("/namespaces/{}", name).query("confirm", confirmation).query("report", true),
        text -> text.isEmpty() ? List.of() : Json.parseObject(text).texts("remains"));
  }
}
