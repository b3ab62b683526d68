package io.distric.dsl.task;

import static io.distric.dsl.task.TaskDescription.Origin.COORDINATOR;
import static io.distric.dsl.task.TaskDescription.Origin.PACKAGE;
import static io.distric.dsl.task.TaskDescription.Shape.ANY;
import static io.distric.dsl.task.TaskDescription.Shape.BOOLEAN;
import static io.distric.dsl.task.TaskDescription.Shape.LIST;
import static io.distric.dsl.task.TaskDescription.Shape.MAP;
import static io.distric.dsl.task.TaskDescription.Shape.NUMBER;
import static io.distric.dsl.task.TaskDescription.Shape.TEXT;

import java.util.List;

/** Describes the tasks that send messages. */
final class MessageDescriptions {

  private MessageDescriptions() {}

  static List<TaskDescription> all() {
    return List.of(
        mail(),
        TaskDescription.of(
                "message.send",
                COORDINATOR,
                "Sends a message to this cluster, whose rules evaluate it like that of a client.")
            .required("message", MAP, "the fields of the message")
            .optional("type", TEXT, "none", "declared type of the message: the name of a schema")
            .optional(
                "key",
                ANY,
                "a partition field, or the message id",
                "partition key, a text or a number")
            .result("message_id", TEXT, "id of the message: the idempotency key of the task")
            .result("accepted", BOOLEAN, "`false` if the message had no effect, and was not stored")
            .result("duplicate", BOOLEAN, "`true` if the cluster already had the message")
            .result("rules", LIST, "ids of the rules that matched")
            .result(
                "instances",
                LIST,
                "ids of the workflow instances that the message started or signalled"),
        TaskDescription.of(
                "kafka.send", PACKAGE, "Writes a record to a Kafka topic. Needs the Kafka package.")
            .required("topic", TEXT, "a topic that `kafka.sendTopics` allows")
            .required(
                "value",
                ANY,
                "a text is sent as it is, and any other value as JSON; null deletes the key")
            .optional("key", ANY, "none", "key of the record, a text or a number")
            .optional("headers", MAP, "none", "map of header names and texts or numbers")
            .result("partition", NUMBER, "partition of the record")
            .result("offset", NUMBER, "offset of the record"),
        TaskDescription.of(
                "mqtt.send",
                PACKAGE,
                "Publishes a message to an MQTT topic. Needs the MQTT package.")
            .required("topic", TEXT, "a topic that `mqtt.sendTopics` allows")
            .required("payload", ANY, "a text is sent as it is, and any other value as JSON")
            .optional(
                "retain",
                BOOLEAN,
                "`false`",
                "`true`: the broker keeps the message for later subscribers"));
  }

  private static TaskDescription mail() {
    return TaskDescription.of(
            TaskDescriptions.SMTP_SEND, TaskDescription.Origin.HIDEABLE, "Sends an email.")
        .required(
            "server",
            TEXT,
            "`smtps://HOST:465` for TLS, or `smtp://HOST:587` for STARTTLS; these ports are the"
                + " defaults")
        .required("from", TEXT, "one address, such as `shop@example.com`")
        .required("to", ANY, "one address, or a list of them")
        .required("subject", TEXT, "at most 1000 characters; line breaks become spaces")
        .required("text", TEXT, "the body, as plain text")
        .optional("html", TEXT, "none", "the same body as HTML, in which values are escaped")
        .optional("from_name", TEXT, "none", "the name of the sender")
        .optional("cc", ANY, "none", "like `to`")
        .optional("bcc", ANY, "none", "like `to`, but hidden from the recipients")
        .optional("reply_to", TEXT, "none", "one address for replies")
        .optional("user", TEXT, "no login", "user name for the login")
        .optional("password", TEXT, "none", "its password, as `secret(\"name\")`")
        .optional(
            "authorities",
            TEXT,
            "those of the JVM",
            "certificates that sign that of the server, as PEM")
        .optional(
            "tls",
            BOOLEAN,
            "`true`",
            "`false`: no encryption; only with `smtp://`, and without a login")
        .result("message_id", TEXT, "the header `Message-ID`; all attempts have the same");
  }
}
