package io.distric.config;

import java.util.List;

/**
 * Mutual TLS between nodes, for gRPC and the replicated logs. Section {@code tls}.
 *
 * @param certificateFile PEM file with the certificate of this node, followed by intermediate
 *     certificates; it must contain the host name or address under which other nodes reach this
 *     one. Renewed files are used without a restart. Empty: no TLS
 * @param keyFile PEM file with the private key of the certificate, without a password
 * @param authoritiesFile PEM file with the certificates of the authorities that sign the
 *     certificates of nodes
 * @param coordinators names in the certificates of coordinators, separated by commas, with {@code
 *     *} as a wildcard: {@code *.coordinators.example.com}. A name is a DNS name or URI, or the
 *     common name if the certificate has neither
 * @param workers names in the certificates of workers, in the same form as {@code
 *     tls.coordinators}; workers may only use the worker service. Empty: only coordinators can
 *     connect
 * @param clients roles of clients without an API key, by the names in their certificates: {@code
 *     client=*.apps.example.com, viewer=*.apps.example.com, operator=ops.example.com}. Other names,
 *     such as {@code finance}, allow to answer waits with this role. A role in another namespace
 *     than {@code default} is written as {@code NAMESPACE/ROLE}. {@code viewer:hide-data} and
 *     {@code operator:hide-data} remove the right to read data
 * @param disconnectExpiredAgents whether a coordinator closes the connection of an agent when its
 *     certificate expires. Otherwise, the agent runs commands until it has to connect again
 */
public record TlsConfig(
    @Default("") String certificateFile,
    @Default("") String keyFile,
    @Default("") String authoritiesFile,
    @Default("") String coordinators,
    @Default("") String workers,
    @Default("") String clients,
    @Default("true") boolean disconnectExpiredAgents) {

  public TlsConfig {
    boolean wanted =
        !(certificateFile + keyFile + authoritiesFile + coordinators + workers + clients).isBlank();
    String missing = "must be set, because other settings of the section tls are";
    new Constraints()
        .require(!wanted || !certificateFile.isBlank(), "certificateFile", missing)
        .require(!wanted || !keyFile.isBlank(), "keyFile", missing)
        .require(!wanted || !authoritiesFile.isBlank(), "authoritiesFile", missing)
        .require(!wanted || !coordinators.isBlank(), "coordinators", missing)
        .verify();
  }

  /** Returns whether connections between nodes use TLS. */
  public boolean enabled() {
    return !certificateFile.isBlank();
  }

  /** Returns the patterns in {@code coordinators}. */
  public List<String> coordinatorNames() {
    return ValueParser.list(coordinators);
  }

  /** Returns the parts of {@code clients}, such as {@code client=*.apps.example.com}. */
  public List<String> clientRoles() {
    return ValueParser.list(clients);
  }

  /** Returns the patterns in {@code workers}. */
  public List<String> workerNames() {
    return ValueParser.list(workers);
  }
}
