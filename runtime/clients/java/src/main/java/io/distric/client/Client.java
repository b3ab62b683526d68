package io.distric.client;

import io.distric.client.json.Json;
import io.distric.client.model.Receipt;
import java.net.URI;
import java.util.List;

/**
 * Client for a node or cluster of DistriC. Thread-safe: create one, and share it. It needs no
 * closing, because its threads and connections end when it is unreachable.
 *
 * <pre>{@code
 * Client client = Client.fromEnvironment();
 * InstanceHandle payout = client.run("payout", Map.of("amount", 1500));
 * payout.signal("approved", Map.of("ok", true));
 * System.out.println(payout.result(Duration.ofMinutes(1)));
 * }</pre>
 *
 * <p>Payloads and inputs are maps, records or other values that {@link Json} can write. A call that
 * fails throws a {@link DistricException}.
 *
 * <p>A call is repeated, also at other coordinators, while its failures are temporary. If a node
 * may have accepted a request, the client repeats only reads and requests with an id.
 */
public final class Client {

  private final Transport transport;

  Client(Transport transport) {
    this.transport = transport;
  }

  /** Returns the default settings, to which at least a URL must be added. */
  public static ClientBuilder builder() {
    return new ClientBuilder();
  }

  /** Creates a client with the {@linkplain ClientBuilder#environment variables} of this process. */
  public static Client fromEnvironment() {
    return builder().environment(System.getenv()).build();
  }

  /** Returns the URLs of the coordinators. */
  public List<URI> urls() {
    return transport.coordinators().urls();
  }

  /**
   * Returns a client with the same settings and connections that uses only one coordinator.
   *
   * @param url one of {@link #urls}
   */
  public Client at(URI url) {
    if (!urls().contains(url)) {
      throw new InvalidRequestException(url + " is not one of the coordinators " + urls(), null);
    }
    return new Client(transport.at(url));
  }

  /**
   * Returns a client that waits for a position in its reads, so that any coordinator shows a
   * change. This holds for instances, tasks, dead letters, task limits, webhooks and explanations.
   *
   * @param position from the receipt or the answer of the change
   */
  public Client after(String position) {
    return new Client(transport.after(position));
  }

  /**
   * Returns a client with the same settings and connections that {@linkplain
   * ClientBuilder#namespace chooses} another namespace. Keep it for further calls.
   */
  public Client inNamespace(String name) {
    return new Client(transport.after(null).in(ChosenNamespace.of(name)));
  }

  /**
   * Sends a message, and returns when it is stored.
   *
   * @param message a {@link Message}, or its payload
   */
  public Receipt send(Object message) {
    return messages().send(message instanceof Message whole ? whole : Message.of(message));
  }

  /**
   * Sends several messages in one request. Returns a receipt for each, in order.
   *
   * @throws IncompleteException if a message was refused
   */
  public List<Receipt> sendAll(List<?> payloads) {
    return payloads.isEmpty() ? List.of() : messages().sendAll(Message.batch(payloads)).items();
  }

  /** Starts a workflow without a rule. */
  public InstanceHandle run(String workflow, Object input) {
    return run(workflow, input, RunOptions.NONE);
  }

  /** Starts a workflow without a rule, with an id or a business key. */
  public InstanceHandle run(String workflow, Object input, RunOptions options) {
    return instances().run(workflow, input, options);
  }

  /** Returns the operations on a workflow instance. This sends no request. */
  public InstanceHandle instance(String id) {
    return new InstanceHandle(transport, id);
  }

  /** Opens an event stream, and returns when a node has answered the subscription. */
  public EventStream events(Subscription subscription) {
    return EventStream.open(transport, subscription, StreamConnection.PINGS);
  }

  /** Returns the calls that send and explain messages. */
  public Messages messages() {
    return new Messages(transport);
  }

  /** Returns the calls that start and find workflow instances and their tasks. */
  public Instances instances() {
    return new Instances(transport);
  }

  /** Returns the calls that pause and resume work. */
  public Pauses pauses() {
    return new Pauses(transport);
  }

  /** Returns the calls for actions on many instances. */
  public BulkActions bulkActions() {
    return new BulkActions(transport);
  }

  /** Returns the calls for failed instances. */
  public DeadLetters deadLetters() {
    return new DeadLetters(transport);
  }

  /** Returns the calls for rules, workflows, schedules and their versions. */
  public Catalog catalog() {
    return new Catalog(transport);
  }

  /** Returns the calls for the approval of catalog changes by a second person. */
  public Proposals proposals() {
    return new Proposals(transport);
  }

  /** Returns the calls for the coordinators, their health and backups. */
  public Cluster cluster() {
    return new Cluster(transport);
  }

  /** Returns the calls that list, create, place and delete namespaces. */
  public Namespaces namespaces() {
    return new Namespaces(transport);
  }

  /** Returns the calls for workers and the limits of task types. */
  public Workers workers() {
    return new Workers(transport);
  }

  /** Returns the calls for access keys, tickets and the audit log. */
  public Access access() {
    return new Access(transport);
  }

  /** Returns the calls for live tables. */
  public Tables tables() {
    return new Tables(transport);
  }

  /** Fills time windows, and resets their keys. */
  public Windows windows() {
    return new Windows(transport);
  }

  /** Returns the calls for webhooks. */
  public Webhooks webhooks() {
    return new Webhooks(transport);
  }
}
