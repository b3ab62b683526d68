package io.distric.api;

import java.util.Optional;

/**
 * The error codes of the HTTP interface and the command line. The meaning of a code never changes.
 *
 * <p>1xxx: messages, 2xxx: catalog, 3xxx: instances and tasks, 4xxx: streams, 5xxx: node and
 * cluster, 7xxx: command line, 9xxx: internal errors. Each code has an explanation in the resource
 * {@code help.properties}.
 */
public enum ProblemCode implements ProblemKind {
  MALFORMED_JSON(1001, 400, "Malformed JSON"),
  NOT_UTF8(1002, 400, "Not UTF-8"),
  NOT_AN_OBJECT(1003, 400, "Not a JSON object"),
  DUPLICATE_KEY(1004, 400, "Duplicate key"),
  TOO_DEEP(1005, 400, "Too deeply nested"),
  NUMBER_RANGE(1006, 422, "Number out of range"),
  MESSAGE_TOO_LARGE(1007, 413, "Message too large"),
  REPLY_TOO_LARGE(1060, 422, "Reply too large"),
  VALUE_TOO_LARGE(1061, 422, "Computed value too large"),
  MESSAGE_ID(1008, 422, "Bad message id"),
  KEY_REUSED(1009, 409, "Id already used"),
  OUTCOME_UNKNOWN(1010, 503, "Outcome unknown"),
  OVERLOADED(1011, 429, "Too many requests"),
  BODY_TOO_LARGE(1012, 413, "Body too large"),
  UNSUPPORTED_MEDIA_TYPE(1013, 415, "Unsupported media type"),
  EMPTY_BATCH(1014, 400, "Empty batch"),
  BATCH_TOO_LONG(1015, 413, "Too many messages in a batch"),
  BAD_ENVELOPE(1016, 422, "Bad message envelope"),
  MESSAGE_NOT_KEPT(1017, 404, "Message not stored"),
  EFFECTS_TOO_LARGE(1018, 413, "Too many actions"),
  MALFORMED_MESSAGE_PACK(1020, 400, "Malformed MessagePack"),
  INVALID_MESSAGE(1021, 422, "Message violates its schema"),
  MALFORMED_PROTOBUF(1030, 400, "Malformed Protobuf"),
  UNKNOWN_MESSAGE_TYPE(1031, 422, "Unknown Protobuf type"),
  RECORDS_DELETED(1040, 410, "Records deleted"),
  BAD_START(1019, 422, "Invalid start time"),
  BAD_START_KEY(1070, 422, "Missing or wrong key of a start"),
  BAD_SIGNATURE(1050, 401, "Signature missing or wrong"),
  ENDPOINT_NOT_FOUND(1051, 404, "Endpoint not found"),
  ENDPOINT_SECRET_MISSING(1052, 503, "Secret of endpoint missing"),
  BAD_ENDPOINT_PAYLOAD(1053, 400, "Bad payload for endpoint"),
  BAD_ENDPOINT_CREDENTIALS(1054, 401, "Token or password missing or wrong"),
  REPEAT_ENDPOINT_REQUEST(1055, 503, "Request to endpoint must be repeated"),
  ENDPOINT_ROLE_NOT_ALLOWED(1130, 503, "Role of endpoint not allowed"),
  RULES_REFUSED(2001, 422, "Invalid rules"),
  ITEM_EXISTS(2002, 409, "Already exists"),
  ITEM_NOT_FOUND(2003, 404, "No such rule or workflow"),
  ITEM_CHANGED(2004, 412, "Changed by another request"),
  ITEM_OWNED(2005, 409, "Owned by another source"),
  ITEM_IN_USE(2006, 409, "In use"),
  ID_MISMATCH(2007, 422, "Ids differ"),
  NOT_ONE_ITEM(2008, 422, "Not exactly one item"),
  VERSION_NOT_FOUND(2009, 404, "No such catalog version"),
  CATALOG_TOO_LARGE(2010, 413, "Catalog too large"),
  CATALOG_BUSY(2011, 429, "Catalog busy"),
  CATALOG_OUTCOME_UNKNOWN(2012, 503, "Outcome of the catalog change unknown"),
  CATALOG_UNAVAILABLE(2013, 503, "Catalog unavailable"),
  BAD_CATALOG_REQUEST(2014, 400, "Bad catalog request"),
  PROPOSAL_NOT_FOUND(2021, 404, "No such proposal"),
  PROPOSAL_CLOSED(2022, 409, "Proposal closed"),
  SECOND_PERSON(2023, 403, "Second person needed"),
  PROPOSAL_OUTDATED(2024, 409, "Proposal outdated"),
  TOO_MANY_PROPOSALS(2025, 409, "Too many proposals"),
  PROPOSAL_TOO_LARGE(2026, 413, "Proposal too large"),
  BAD_DESCRIPTORS(2030, 422, "Invalid descriptor set"),
  INSTANCE_NOT_FOUND(3001, 404, "No such workflow instance"),
  TASK_NOT_FOUND(3002, 404, "No such task"),
  BAD_STATUS(3003, 400, "Unknown status"),
  BAD_PAGE(3004, 400, "Bad page"),
  BAD_ID(3005, 400, "Bad id"),
  BULK_ACTION_NOT_FOUND(3250, 404, "No such bulk action"),
  INSTANCE_ENDED(3006, 409, "Workflow instance has ended"),
  NOT_POSSIBLE(3007, 409, "Not possible in this state"),
  UNDO_UNFINISHED(3008, 409, "Undo tasks have not finished"),
  EFFECTS_NOT_ACCEPTED(3009, 409, "Effects need acceptance"),
  ANSWER_NOT_ALLOWED(3020, 403, "Sender may not answer"),
  START_NOT_ALLOWED(3140, 403, "Sender may not start the workflow"),
  APPROVAL_AVOIDED(3141, 403, "Operation would avoid an approval"),
  BAD_SIGNAL_PAYLOAD(3021, 422, "Invalid payload of a signal"),
  NOT_PAUSED(3240, 404, "Not paused"),
  BAD_FRAME(4001, 400, "Bad stream frame"),
  BAD_CURSOR(4002, 400, "Bad cursor"),
  TOO_MANY_SUBSCRIPTIONS(4003, 429, "Too many subscriptions"),
  WEBHOOK_NOT_FOUND(4010, 404, "No such webhook"),
  TOO_MANY_STREAMS(4004, 503, "Too many streams"),
  UPGRADE_REQUIRED(4005, 426, "WebSocket required"),
  SUBSCRIPTION_EXISTS(4006, 409, "Subscription exists"),
  PATH_NOT_FOUND(5001, 404, "No such resource"),
  METHOD_NOT_ALLOWED(5002, 405, "Method not allowed"),
  UNAUTHORIZED(5003, 401, "Key missing or wrong"),
  NOT_READY(5004, 503, "Node not ready"),
  DISK_FULL(5005, 503, "Disk nearly full"),
  BAD_PARAMETER(5006, 400, "Bad parameter"),
  MALFORMED_REQUEST(5007, 400, "Malformed request"),
  URI_TOO_LONG(5008, 414, "URI too long"),
  HEADERS_TOO_LARGE(5009, 431, "Headers too large"),
  FOREIGN_ORIGIN(5010, 403, "Origin not allowed"),
  COORDINATOR_NOT_FOUND(5011, 404, "No such coordinator"),
  MEMBER_CHANGE_REFUSED(5012, 409, "Change of members refused"),
  WORKER_NOT_FOUND(5013, 404, "No such worker"),
  WORKER_NOT_SCALABLE(5014, 409, "Worker cannot be scaled"),
  UPGRADE_REFUSED(5015, 409, "Upgrade cannot be finished"),
  ROLE_MISSING(5016, 403, "Role missing"),
  OUTSIDE_OF_SCOPE(5170, 403, "Outside of the key's scope"),
  DATA_HIDDEN(5171, 403, "Data is hidden"),
  NAMESPACE_NOT_FOUND(5460, 404, "No such namespace"),
  WRONG_NAMESPACE(5461, 403, "Wrong namespace"),
  NAMESPACE_REFUSED(5462, 409, "Change of a namespace refused"),
  NAMESPACE_ELSEWHERE(5463, 503, "Namespace is on other coordinators"),
  BACKUP_FAILED(5481, 503, "Backup failed"),
  TOKEN_NOT_FOUND(5017, 404, "No such key"),
  FACTS_UNAVAILABLE(5020, 503, "Windows or live tables cannot be reached"),
  WINDOW_NOT_FOUND(5021, 404, "No such window"),
  TABLE_NOT_FOUND(5030, 404, "No such live table"),
  ROW_NOT_FOUND(5031, 404, "No such row"),
  TABLES_FULL(5032, 409, "Live tables are full"),
  BAD_LOAD(5033, 409, "Load cannot be finished"),
  RANGES_OVERLAP(5320, 409, "Ranges overlap"),
  ROW_CHANGED(5034, 412, "Row has changed"),
  USAGE(7001, 400, "Invalid command line"),
  UNREACHABLE(7002, 503, "Node unreachable"),
  BAD_CONFIGURATION(7003, 422, "Bad configuration"),
  FILE_UNREADABLE(7004, 404, "File unreadable"),
  DEMO_UNBALANCED(7005, 500, "Demo has lost messages"),
  TIMED_OUT(7006, 504, "Timed out"),
  START_FAILED(7007, 500, "Start failed"),
  FILE_EXISTS(7008, 409, "File exists"),
  NODE_BROKEN(7009, 500, "Node stopped"),
  AUDIT_CHANGED(7010, 422, "Audit log changed"),
  DATA_DAMAGED(7011, 500, "Data folder damaged"),
  INTERNAL(9001, 500, "Internal error");

  private final int number;
  private final int status;
  private final String title;

  ProblemCode(int number, int status, String title) {
    this.number = number;
    this.status = status;
    this.title = title;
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
    return ProblemHelp.of(code());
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
