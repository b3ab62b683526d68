package io.distric.source.kafka;

import io.distric.config.KafkaConfig;
import java.nio.file.FileSystemException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.security.auth.login.LoginException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.TimeoutException;

/** Explains errors of Kafka clients to operators. */
final class KafkaFaults {

  /** System properties with the URLs and files from which the client may get tokens. */
  private static final Pattern ALLOWED =
      Pattern.compile("org\\.apache\\.kafka\\.sasl\\.oauthbearer\\.allowed\\.(urls|files)");

  private KafkaFaults() {}

  /** Explains why a partition is not read. */
  static String loss(TopicPartition partition, long offset) {
    return ("partition %s is not read, because Kafka has lost records that were already read, such"
            + " as offset %d, and gives their offsets to new records. To continue, set another"
            + " kafka.name, and set kafka.startTime to the time of the loss")
        .formatted(partition, offset);
  }

  static String damage(KafkaDamage damage, String name) {
    return ("partition %s stands at offset %d, because its records are damaged (%s). Repair the"
            + " broker's copy, or give up this batch with 'distric source skip %4$s %2$d'")
        .formatted(damage.partition(), damage.offset(), damage.reason(), name);
  }

  static String transaction(TopicPartition partition, long offset) {
    return ("partition %s stands at offset %d, because a producer's transaction is open there. If"
            + " it does not end, find and abort it with kafka-transactions.sh")
        .formatted(partition, offset);
  }

  static String noStart(String topic) {
    return ("the new topic '%s' is not read until kafka.startTime says where to begin: set it to"
            + " the current time to skip old records, or to 1970-01-01T00:00:00Z to read all")
        .formatted(topic);
  }

  static String explain(Throwable fault, KafkaConfig config) {
    for (Throwable cause = fault; cause != null; cause = cause.getCause()) {
      Matcher allowed = ALLOWED.matcher(String.valueOf(cause.getMessage()));
      if (allowed.find()) {
        return "the Kafka client may not use a URL or file in kafka.propertiesFile for OAuth; add it to the system property %s, see docs/reference/sources.md"
            .formatted(allowed.group());
      }
      switch (cause) {
        case AuthenticationException refused -> {
          return "Kafka has refused the login (%s); correct the user, password or certificate in kafka.propertiesFile"
              .formatted(refused.getMessage());
        }
        case AuthorizationException refused -> {
          return "Kafka has refused access (%s); give the user the permissions DESCRIBE and READ for the topics %s"
              .formatted(refused.getMessage(), config.topics());
        }
        case TimeoutException silent -> {
          return "no Kafka broker answers at kafka.servers = %s; check that the brokers run, and that security.protocol in kafka.propertiesFile fits the port"
              .formatted(config.servers());
        }
        case ConfigException invalid when config.propertiesFile().isEmpty() -> {
          return "kafka.servers = %s cannot be used: %s"
              .formatted(config.servers(), invalid.getMessage());
        }
        case ConfigException invalid -> {
          return "the host names in kafka.servers = %s are unknown, or kafka.propertiesFile has an invalid setting"
              .formatted(config.servers());
        }
        default -> {}
      }
    }
    return fault.getCause() == null ? fault.toString() : fault + ", caused by " + rootCause(fault);
  }

  static Throwable root(Throwable fault) {
    return fault.getCause() == null ? fault : root(fault.getCause());
  }

  /** Returns the type of the first cause. Most messages are left out: they can quote a password. */
  private static String rootCause(Throwable fault) {
    Throwable root = root(fault);
    return switch (root) {
      case ClassNotFoundException _, LinkageError _ ->
          root + "; add the missing library to kafka.packageDir";
      case FileSystemException _ -> root + "; correct the path in kafka.propertiesFile";
      case LoginException _ -> root + "; correct the login in kafka.propertiesFile";
      default -> root.getClass().getName() + "; check the settings in kafka.propertiesFile";
    };
  }
}
