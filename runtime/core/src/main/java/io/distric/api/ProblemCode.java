package io.distric.api;

import java.util.Optional;

/**
 * The error codes of the HTTP interface and the command line. The meaning of a code never changes.
 *
 * <p>1xxx: messages, 2xxx: catalog, 3xxx: instances and tasks, 4xxx: streams, 5xxx: node and
 * cluster, 7xxx: command line, 9xxx: internal errors.
 */
public enum ProblemCode implements ProblemKind {
  MALFORMED_JSON(
      1001,
      400,
      "Malformed JSON",
      "The body is not valid JSON (RFC 8259). The detail contains the position of the error."),
  NOT_UTF8(1002, 400, "Not UTF-8", "The detail contains the position of the first invalid byte."),
  NOT_AN_OBJECT(
      1003,
      400,
      "Not a JSON object",
      "A message must be a JSON object. Send several messages as an array of objects or as"
          + " application/x-ndjson."),
  DUPLICATE_KEY(
      1004, 400, "Duplicate key", "A JSON object contains the same key twice. Remove one of them."),
  TOO_DEEP(1005, 400, "Too deeply nested", "The message has more than ingest.depthMax levels."),
  NUMBER_RANGE(
      1006,
      422,
      "Number out of range",
      "A number, time or duration is too large for rules. Numbers can be sent as text instead."),
  MESSAGE_TOO_LARGE(
      1007,
      413,
      "Message too large",
      "The message is longer than ingest.messageBytesMax, or a part of it exceeds a limit of the"
          + " parser."),
  REPLY_TOO_LARGE(
      1060,
      422,
      "Reply too large",
      "The reply of the rules to this message has more than 16 KiB. Let the rules reply with fewer"
          + " or shorter values."),
  MESSAGE_ID(
      1008,
      422,
      "Bad message id",
      "message_id must be a text of 1 to 128 characters. It can be omitted."),
  KEY_REUSED(
      1009,
      409,
      "Message id used with another body",
      "A message with this id and another body was already accepted. Or rules have uncounted this"
          + " message and would decide differently now. Send the message with another id."),
  OUTCOME_UNKNOWN(
      1010,
      503,
      "Outcome unknown",
      "The request may have been accepted. Send a message again with the same message_id or"
          + " Idempotency-Key: if it was accepted, the reply is the first receipt with"
          + " \"duplicate\": true. Before you repeat other requests, read the current state."),
  OVERLOADED(
      1011,
      429,
      "Too many requests",
      "This node has reached a limit and accepted nothing. Try again after the time in"
          + " Retry-After."),
  BODY_TOO_LARGE(
      1012, 413, "Body too large", "The body exceeds http.bodyBytesMax. Send smaller batches."),
  UNSUPPORTED_MEDIA_TYPE(
      1013,
      415,
      "Unsupported media type",
      "This resource does not accept the Content-Type. The detail lists the accepted ones."),
  EMPTY_BATCH(1014, 400, "Empty batch", "The body contains no message."),
  BATCH_TOO_LONG(
      1015,
      413,
      "Too many messages in a batch",
      "A batch has more messages than ingest.batchItemsMax, ingest.inflightMax or the rate of its"
          + " key allows. Split it."),
  BAD_ENVELOPE(
      1016,
      422,
      "Bad message envelope",
      "A field of the message envelope or a message header is missing or has the wrong type."),
  MESSAGE_NOT_KEPT(
      1017,
      404,
      "Message not stored",
      "No message with this id is stored. Accepted messages are stored for journal.retention if"
          + " journal.messages is true. Messages that matched no rule are stored only if"
          + " ingest.journal is all."),
  EFFECTS_TOO_LARGE(
      1018,
      413,
      "Too many actions",
      "Rules start too many or too large workflows or events for this message, see"
          + " replica.entryBytesMax."),
  MALFORMED_MESSAGE_PACK(
      1020, 400, "Malformed MessagePack", "The detail contains the position of the error."),
  INVALID_MESSAGE(
      1021, 422, "Message violates its schema", "Correct the field, or see ingest.validation."),
  MALFORMED_PROTOBUF(
      1030, 400, "Malformed Protobuf", "The detail contains the position of the error."),
  UNKNOWN_MESSAGE_TYPE(
      1031, 422, "Unknown Protobuf type", "See section Protobuf in docs/http-api.md."),
  RECORDS_DELETED(
      1040,
      410,
      "Records deleted",
      "The broker deleted messages before the node read them. Let the broker keep messages for"
          + " longer: retention.ms of a Kafka topic, or the expiry of MQTT sessions."),
  BAD_START(1019, 422, "Invalid start time", "Examples: delay 10m, start_at 2026-01-31T08:00:00Z."),
  BAD_SIGNATURE(
      1050,
      401,
      "Signature missing or wrong",
      "An endpoint accepts only requests with a valid and recent signature. The detail says which"
          + " check failed; see docs/endpoints.md."),
  ENDPOINT_NOT_FOUND(
      1051, 404, "Endpoint not found", "The catalog has no endpoint with the name in the path."),
  ENDPOINT_SECRET_MISSING(
      1052,
      503,
      "Secret of endpoint missing",
      "The coordinator refuses all requests for the endpoint until it has its secret. distric"
          + " doctor names the secret."),
  BAD_ENDPOINT_PAYLOAD(
      1053,
      400,
      "Bad payload for endpoint",
      "The signature is valid, but the body is not a JSON object or form, or has no valid id or"
          + " key."),
  ENDPOINT_ROLE_NOT_ALLOWED(
      1130,
      503,
      "Role of endpoint not allowed",
      "The endpoint declares a role that ingest.endpointRoles does not list. It refuses all"
          + " requests until an author removes the role, or an operator lists it."),
  RULES_REFUSED(
      2001,
      422,
      "Invalid rules",
      "A rule or workflow contains errors. \"diagnostics\" lists them with positions and hints."
          + " Nothing was changed."),
  ITEM_EXISTS(2002, 409, "Already exists", "An item with this id exists. Use PUT to replace it."),
  ITEM_NOT_FOUND(
      2003, 404, "No such rule or workflow", "The catalog has no item of this kind with this id."),
  ITEM_CHANGED(
      2004,
      412,
      "Changed by another request",
      "If-Match does not contain the current version. Read the item again and repeat the change."),
  ITEM_OWNED(
      2005,
      409,
      "Owned by another source",
      "The item comes from a watched folder or from the API, and can be changed only there."),
  ITEM_IN_USE(
      2006,
      409,
      "In use",
      "Other items use this one. Change or delete them first. The detail names one."),
  ID_MISMATCH(2007, 422, "Ids differ", "The id in the path and the id in the body must be equal."),
  NOT_ONE_ITEM(
      2008,
      422,
      "Not exactly one item",
      "This resource accepts one rule or one workflow. To change several at once, send them with"
          + " POST to /api/v1/catalog."),
  VERSION_NOT_FOUND(
      2009,
      404,
      "No such catalog version",
      "The catalog stores only its latest versions. See catalog.versionsKept."),
  CATALOG_TOO_LARGE(
      2010, 413, "Catalog too large", "The catalog would exceed catalog.sourceBytesMax."),
  CATALOG_BUSY(
      2011,
      429,
      "Catalog busy",
      "There are too many catalog changes at once. Try again after the time in Retry-After."),
  CATALOG_OUTCOME_UNKNOWN(
      2012,
      503,
      "Outcome of the catalog change unknown",
      "The change may have been applied. Read the catalog, and repeat the change if necessary."),
  CATALOG_UNAVAILABLE(
      2013,
      503,
      "Catalog unavailable",
      "This node has not loaded the catalog yet, or its leader is unknown. Try again shortly."),
  BAD_CATALOG_REQUEST(
      2014,
      400,
      "Bad catalog request",
      "A parameter or the body of a catalog request is invalid. The detail names it."),
  UPGRADE_UNFINISHED(
      2015,
      409,
      "Upgrade not finished",
      "The change needs features that older coordinators do not have. Upgrade all coordinators, and"
          + " run 'distric cluster finish-upgrade'."),
  PROPOSAL_NOT_FOUND(2021, 404, "No such proposal", "See distric proposal list."),
  PROPOSAL_CLOSED(
      2022, 409, "Proposal closed", "It was approved, rejected or withdrawn, or it has expired."),
  SECOND_PERSON(
      2023, 403, "Second person needed", "Only another person can approve or reject a change."),
  PROPOSAL_OUTDATED(
      2024, 409, "Proposal outdated", "An item changed after the proposal. Send the change again."),
  TOO_MANY_PROPOSALS(
      2025, 409, "Too many proposals", "Approve or reject some of the open proposals first."),
  PROPOSAL_TOO_LARGE(2026, 413, "Proposal too large", "Split the change into several proposals."),
  BAD_DESCRIPTORS(
      2030, 422, "Invalid descriptor set", "Create the file with protoc --include_imports."),
  INSTANCE_NOT_FOUND(
      3001,
      404,
      "No such workflow instance",
      "No open or finished instance has this id. Finished instances are stored for"
          + " journal.retention."),
  TASK_NOT_FOUND(3002, 404, "No such task", "No task of an open or finished instance has this id."),
  BAD_STATUS(
      3003,
      400,
      "Unknown status",
      "Valid statuses are pending, running, completed, failed, compensating, compensated and"
          + " cancelled. Tasks can also be skipped."),
  BAD_PAGE(
      3004,
      400,
      "Bad page",
      "limit must be a number from 1 to 1000. cursor must be the value \"next\" of the previous"
          + " page."),
  BAD_ID(3005, 400, "Bad id", "The ids of instances and tasks are UUIDs."),
  BULK_ACTION_NOT_FOUND(
      3250, 404, "No such bulk action", "Only the last 100 are kept; see distric bulk list."),
  INSTANCE_ENDED(
      3006,
      409,
      "Workflow instance has ended",
      "Only an open instance can be cancelled. The detail gives the status of this one."),
  NOT_POSSIBLE(
      3007, 409, "Not possible in this state", "The detail says what prevents the operation."),
  ANSWER_NOT_ALLOWED(
      3020,
      403,
      "Sender may not answer",
      "The workflow has allow.signal, or the step that waits for this signal has roles or separate."
          + " The detail says which sender is needed."),
  START_NOT_ALLOWED(
      3140,
      403,
      "Sender may not start the workflow",
      "The workflow restricts who starts it. The detail says which sender is needed."),
  APPROVAL_AVOIDED(
      3141,
      403,
      "Operation would avoid an approval",
      "The move, retry or cancellation would weaken or skip a guard of the workflow. Only a sender"
          + " who could answer the wait may do this."),
  BAD_SIGNAL_PAYLOAD(
      3021,
      422,
      "Invalid payload of a signal",
      "The step that waits for this signal declares a payload. The detail names the wrong fields."),
  NOT_PAUSED(
      3240,
      404,
      "Not paused",
      "This task type, connection, schedule or workflow is not paused; see distric pause list."),
  BAD_FRAME(
      4001,
      400,
      "Bad stream frame",
      "A frame must be a JSON object with \"op\": \"subscribe\" or \"unsubscribe\" and an \"id\"."),
  BAD_CURSOR(
      4002, 400, "Bad cursor", "Use a cursor that this cluster has returned, without changes."),
  TOO_MANY_SUBSCRIPTIONS(
      4003,
      429,
      "Too many subscriptions",
      "A stream can have at most stream.subscriptionsMax subscriptions. Unsubscribe, or open"
          + " another stream."),
  WEBHOOK_NOT_FOUND(
      4010, 404, "No such webhook", "No webhook has this id; see distric webhook list."),
  TOO_MANY_STREAMS(
      4004, 503, "Too many streams", "This node already has stream.connectionsMax open streams."),
  UPGRADE_REQUIRED(
      4005,
      426,
      "WebSocket required",
      "Send the header Upgrade: websocket for a WebSocket, or Accept: text/event-stream for"
          + " Server-Sent Events."),
  SUBSCRIPTION_EXISTS(
      4006, 409, "Subscription exists", "The stream already has a subscription with this id."),
  PATH_NOT_FOUND(5001, 404, "No such resource", "There is no resource with this path."),
  METHOD_NOT_ALLOWED(
      5002,
      405,
      "Method not allowed",
      "The resource does not support this method. The header Allow lists the supported ones."),
  UNAUTHORIZED(
      5003,
      401,
      "Key missing or wrong",
      "Send a key in the header Authorization: Bearer dk_… or X-API-Key. distric dev prints a key"
          + " when it starts."),
  NOT_READY(
      5004,
      503,
      "Node not ready",
      "The node is starting or stopping, has no rules yet, or its log does not run. See"
          + " /health/ready."),
  DISK_FULL(
      5005,
      503,
      "Disk nearly full",
      "The disk has less free space than replica.freeSpaceMin, so that the node stores nothing."
          + " Free some space."),
  BAD_PARAMETER(5006, 400, "Bad parameter", "A parameter is invalid. The detail names it."),
  MALFORMED_REQUEST(
      5007, 400, "Malformed request", "The detail says what is wrong in the request."),
  URI_TOO_LONG(
      5008, 414, "URI too long", "The first line of a request can have at most 4096 bytes."),
  HEADERS_TOO_LARGE(
      5009, 431, "Headers too large", "The headers of a request can have at most 8192 bytes."),
  FOREIGN_ORIGIN(
      5010,
      403,
      "Origin not allowed",
      "A node without a key accepts no requests from web pages of other origins, or for unknown"
          + " host names. See http.origins and http.host."),
  COORDINATOR_NOT_FOUND(
      5011,
      404,
      "No such coordinator",
      "The cluster has no coordinator with this node id; see distric cluster status."),
  MEMBER_CHANGE_REFUSED(
      5012,
      409,
      "Change of members refused",
      "The change would leave a replicated log without a majority of reachable members. The detail"
          + " gives the reason."),
  WORKER_NOT_FOUND(
      5013,
      404,
      "No such worker",
      "No worker with this node id is connected to the coordinator; see distric worker list."),
  WORKER_NOT_SCALABLE(
      5014,
      409,
      "Worker cannot be scaled",
      "The worker does not support a change of its slots while it runs."),
  UPGRADE_REFUSED(
      5015,
      409,
      "Upgrade cannot be finished",
      "Some coordinators run an older release or do not answer. The detail names them."),
  ROLE_MISSING(
      5016,
      403,
      "Role missing",
      "The key does not have a role that the request needs. Ask an administrator for a key with it;"
          + " see distric token create."),
  OUTSIDE_OF_SCOPE(
      5170,
      403,
      "Outside of the key's scope",
      "The key is limited to other workflows, task types or tables; see distric token whoami."),
  TOKEN_NOT_FOUND(5017, 404, "No such key", "No access key has this id; see distric token list."),
  FACTS_UNAVAILABLE(
      5020,
      503,
      "Windows or live tables cannot be reached",
      "The replicated log facts, which holds windows and live tables, has no leader, or the clock"
          + " of the coordinator is wrong. Nothing was counted or decided. See distric doctor."),
  WINDOW_NOT_FOUND(
      5021,
      404,
      "No such window",
      "The active catalog has no window with this name. The detail lists its windows."),
  TABLE_NOT_FOUND(
      5030, 404, "No such live table", "The active catalog declares no live table with this name."),
  ROW_NOT_FOUND(
      5031, 404, "No such row", "The live table has no row with this key, or the row has expired."),
  TABLES_FULL(
      5032,
      409,
      "Live tables are full",
      "The rows would exceed facts.tableBytesMax. A load needs room beside the rows that it"
          + " replaces, and has to begin again."),
  BAD_LOAD(
      5033,
      409,
      "Load cannot be finished",
      "The load of a table or the fill of a window is finished already, lacks parts, or cannot be"
          + " taken for the reason in the detail. It is dropped after 10 minutes without a part."),
  RANGES_OVERLAP(
      5320, 409, "Ranges overlap", "Two ranges of a live table overlap. Shorten or delete one."),
  ROW_CHANGED(
      5034,
      412,
      "Row has changed",
      "The row is not as If-Match or If-None-Match expects. Read it again and repeat the change."),
  USAGE(
      7001,
      400,
      "Invalid command line",
      "See distric help for the commands, and distric COMMAND --help for their options."),
  UNREACHABLE(
      7002,
      503,
      "Node unreachable",
      "No node answers at the URL. Check that it is running, and set --url, or --data with its data"
          + " folder."),
  BAD_CONFIGURATION(
      7003,
      422,
      "Bad configuration",
      "Each line contains a key, the problem with its value, and the source of the value."),
  FILE_UNREADABLE(
      7004, 404, "File unreadable", "The file or folder does not exist or cannot be read."),
  DEMO_UNBALANCED(
      7005,
      500,
      "Demo has lost messages",
      "The result of an accepted message is missing. The lines above name the message."),
  TIMED_OUT(7006, 504, "Timed out", "The expected state was not reached in time."),
  START_FAILED(
      7007,
      500,
      "Start failed",
      "The node could not start, for example because a port or the data folder is in use. The"
          + " detail contains the reason."),
  FILE_EXISTS(
      7008,
      409,
      "File exists",
      "The command would overwrite an existing file, and has written nothing. Move the file, or use"
          + " another folder."),
  NODE_BROKEN(
      7009,
      500,
      "Node stopped",
      "The node stopped after an error and must be restarted. See docs/operations.md."),
  AUDIT_CHANGED(
      7010,
      422,
      "Audit log changed",
      "Records of the audit log were changed, removed or replaced. Compare the log with a backup."),
  INTERNAL(
      9001,
      500,
      "Internal error",
      "This is a bug. Please report it with the error in the log of the node.");

  private final int number;
  private final int status;
  private final String title;
  private final String help;

  ProblemCode(int number, int status, String title, String help) {
    this.number = number;
    this.status = status;
    this.title = title;
    this.help = help;
  }

  @Override
  public String code() {
    return "DC-" + number;
  }

  @Override
  public int status() {
    return status;
  }

  @Override
  public String title() {
    return title;
  }

  /** Returns the explanation that {@code distric help CODE} shows. */
  public String help() {
    return help;
  }

  /** Finds a code that is written as {@code DC-1001}, {@code dc-1001} or {@code 1001}. */
  public static Optional<ProblemCode> find(String code) {
    for (ProblemCode problem : values()) {
      if (problem.code().equalsIgnoreCase(code) || problem.code().endsWith("-" + code)) {
        return Optional.of(problem);
      }
    }
    return Optional.empty();
  }
}
