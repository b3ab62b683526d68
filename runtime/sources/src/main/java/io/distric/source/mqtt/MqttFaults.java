package io.distric.source.mqtt;

import io.distric.config.MqttConfig;
import io.distric.packages.PackageFaults;
import io.vertx.mqtt.MqttConnectionException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;

/** Explains errors of MQTT clients to operators. */
final class MqttFaults {

  private MqttFaults() {}

  static String explain(Throwable fault, MqttConfig config) {
    return PackageFaults.note(fault).orElseGet(() -> explainConnection(fault, config));
  }

  private static String explainConnection(Throwable fault, MqttConfig config) {
    for (Throwable cause = fault; cause != null; cause = cause.getCause()) {
      switch (cause) {
        case MqttConnectionException refused -> {
          return explain(refused);
        }
        case SSLException _ -> {
          return "the TLS connection to mqtt.url = %s has failed (%s); check that the port is for TLS, and set mqtt.authoritiesFile to the authorities of its certificate"
              .formatted(config.url(), reason(fault));
        }
        case UnknownHostException _ -> {
          return "the host name in mqtt.url = %s is unknown".formatted(config.url());
        }
        case ConnectException _, TimeoutException _ -> {
          return "no MQTT broker answers at mqtt.url = %s; check that it runs, and the port"
              .formatted(config.url());
        }
        default -> {}
      }
    }
    return "the connection to mqtt.url = %s has failed (%s); check the port, and use mqtts if it is for TLS"
        .formatted(config.url(), reason(fault));
  }

  /** Returns whether an attempt to connect has certainly created no session in the broker. */
  static boolean isBeforeSession(Throwable fault) {
    for (Throwable cause = fault; cause != null; cause = cause.getCause()) {
      if (cause instanceof MqttConnectionException
          || cause instanceof SSLHandshakeException
          || cause instanceof UnknownHostException
          || cause instanceof ConnectException
          || cause instanceof NoRouteToHostException) {
        return true;
      }
    }
    return false;
  }

  /** Returns the message of the first cause, or its type if it has no message. */
  private static String reason(Throwable fault) {
    Throwable first = fault;
    while (first.getCause() != null) {
      first = first.getCause();
    }
    return first.getMessage() == null ? first.getClass().getSimpleName() : first.getMessage();
  }

  private static String explain(MqttConnectionException refused) {
    return switch (refused.code()) {
      case CONNECTION_REFUSED_BAD_USER_NAME_OR_PASSWORD, CONNECTION_REFUSED_NOT_AUTHORIZED ->
          "the MQTT broker has refused the login; correct mqtt.user and mqtt.password";
      case CONNECTION_REFUSED_IDENTIFIER_REJECTED ->
          "the MQTT broker has refused the client id; choose a shorter mqtt.name";
      case CONNECTION_REFUSED_SERVER_UNAVAILABLE ->
          "the MQTT broker accepts no clients at the moment; see its log";
      case CONNECTION_REFUSED_UNACCEPTABLE_PROTOCOL_VERSION ->
          "the MQTT broker has refused MQTT 3.1.1; allow this version in the broker";
      default -> "the MQTT broker has refused the connection: " + refused.code();
    };
  }
}
