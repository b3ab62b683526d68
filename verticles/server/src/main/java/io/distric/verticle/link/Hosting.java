package io.distric.verticle.link;

import io.distric.grpc.v1.NamespaceStatus;
import io.distric.grpc.v1.Status;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The part of the status of a coordinator that concerns namespaces.
 *
 * @param httpPort its port for HTTP clients; 0 until it is open
 * @param tcpPort its port for TCP clients; 0 until it is open
 * @param namespaces the namespaces that it knows, by their ids
 * @param lacksHistory whether it may lack events that other coordinators have
 * @param seats its part in the logs of the namespace in which it sends the status
 */
public record Hosting(
    int httpPort,
    int tcpPort,
    Map<String, Hosting.State> namespaces,
    boolean lacksHistory,
    List<LogSeat> seats) {

  /** A report without ports and namespaces. */
  public static final Hosting NONE = new Hosting(0, 0, Map.of(), false);

  public Hosting {
    namespaces = Map.copyOf(namespaces);
    seats = List.copyOf(seats);
  }

  /** Creates a report without seats. */
  public Hosting(int httpPort, int tcpPort, Map<String, State> namespaces, boolean lacksHistory) {
    this(httpPort, tcpPort, namespaces, lacksHistory, List.of());
  }

  /** Returns the same report with seats. */
  public Hosting with(List<LogSeat> own) {
    return new Hosting(httpPort, tcpPort, namespaces, lacksHistory, own);
  }

  /**
   * The state of a namespace on one coordinator.
   *
   * @param serves whether the coordinator holds the namespace, and answers its clients
   * @param leads number of its logs that the coordinator leads, or that have no leader
   * @param engineLevel level of its data; 0 if the coordinator does not serve it
   * @param seats its part in the logs, also while it catches up with them
   */
  public record State(boolean serves, int leads, int engineLevel, List<LogSeat> seats) {

    /** The state on a coordinator that only passes requests on. */
    public static final State KNOWN = new State(false, 0, 0, List.of());

    public State {
      seats = List.copyOf(seats);
    }
  }

  /** Returns whether the coordinator answers the clients of a namespace itself. */
  public boolean serves(String id) {
    return namespaces.getOrDefault(id, State.KNOWN).serves();
  }

  void encode(Status.Builder status) {
    status.setHttpPort(httpPort).setTcpPort(tcpPort).setLacksHistory(lacksHistory);
    status.addAllSeats(LogSeat.encode(seats));
    namespaces.forEach(
        (id, state) ->
            status.putNamespaces(
                id,
                NamespaceStatus.newBuilder()
                    .setServes(state.serves())
                    .setLeads(state.leads())
                    .setEngineLevel(state.engineLevel())
                    .addAllSeats(LogSeat.encode(state.seats()))
                    .build()));
  }

  static Hosting decode(Status status) {
    Map<String, State> namespaces = new HashMap<>();
    status
        .getNamespacesMap()
        .forEach(
            (id, state) ->
                namespaces.put(
                    id,
                    new State(
                        state.getServes(),
                        state.getLeads(),
                        state.getEngineLevel(),
                        LogSeat.decode(state.getSeatsList()))));
    return new Hosting(
        status.getHttpPort(),
        status.getTcpPort(),
        namespaces,
        status.getLacksHistory(),
        LogSeat.decode(status.getSeatsList()));
  }
}
