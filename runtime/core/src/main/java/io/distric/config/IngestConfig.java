package io.distric.config;

import java.time.Duration;

/**
 * Receiving messages, and their limits. Section {@code ingest}.
 *
 * @param instances number of event loops that receive messages
 * @param journal which messages are stored in the replicated log. {@code matched}: messages for
 *     which a rule starts a workflow, sends a signal or emits an event; {@code all}: all messages
 * @param inflightMax maximum number of messages without a reply, for each event loop. Further ones
 *     get status 429; a batch with more messages gets 413
 * @param inflightBytesMax maximum size of all messages without a reply and of bodies that are being
 *     received, over all transports; further ones get status 429. Until its reply, a message needs
 *     up to five times its size in memory. One that decoding or rules make much larger counts with
 *     these bytes too. A size such as {@code 64Mi} applies to each of the {@code instances}; a
 *     percentage of the heap is divided among them
 * @param batchItemsMax maximum number of messages in a request
 * @param messageBytesMax maximum size of a message
 * @param depthMax maximum nesting depth of a message
 * @param waitTimeout how long a request with {@code ?wait=result} waits if it contains no time
 *     limit
 * @param waitTimeoutMax maximum time limit of a request with {@code ?wait=result}
 * @param ratePerSecond maximum number of messages per second from each client, over all its
 *     connections to this node; 0: no limit
 * @param rateBurst number of messages by which a client can exceed its rate for a short time
 * @param unmatchedBytesMax memory for messages that matched no rule, so that {@code
 *     /api/v1/messages/ID/explain} can show the reason; the oldest are removed first. {@code
 *     distric dev} uses 8Mi
 * @param validation what happens to messages that violate their schema. {@code refuse}: they are
 *     refused, unless a rule for the schema tests {@code is_valid()}; {@code strict}: they are
 *     always refused; {@code flag}: they reach the rules, and their receipts list the violations;
 *     {@code off}: messages are not checked
 * @param queueAgeMax how long a message should wait for its reply at most. A client whose queue
 *     stays longer, and who keeps sending, gets status 429 for the excess. A burst can wait for
 *     several times as long. Raise it if replies take more than 400 ms even without load
 * @param priorities priorities of clients, from 0 to 9. With {@code reports=2,*=6}, the client
 *     {@code reports} has priority 2, and all others have 6. Empty: all have 9. A client with
 *     priority {@code p} gets {@code p + 1} shares of a busy node. It gets status 429 when {@code
 *     10 * (p + 1)} percent of a limit of the node are in use, so 70 % with priority 6
 * @param endpointRoles the roles that authors may give to endpoints, separated by commas; {@code
 *     *}: all that are not built in. An endpoint with another role refuses its requests, so that
 *     authors cannot answer approvals. {@code none} takes effect when the upgrade is finished
 */
public record IngestConfig(
    @Default("1") int instances,
    @Default("matched") String journal,
    @Default("65536") int inflightMax,
    @Default(HeapBudget.MESSAGES_IN_FLIGHT) MemorySize inflightBytesMax,
    @Default("10000") int batchItemsMax,
    @Default("1Mi") int messageBytesMax,
    @Default("64") int depthMax,
    @Default("30s") Duration waitTimeout,
    @Default("5m") Duration waitTimeoutMax,
    @Default("0") int ratePerSecond,
    @Default("1000") int rateBurst,
    @Default("0") long unmatchedBytesMax,
    @Default("refuse") String validation,
    @Default("1s") Duration queueAgeMax,
    @Default("") String priorities,
    @Default("none") String endpointRoles) {

  public IngestConfig {
    // Helm and other programs with YAML 1.1 convert the word off to false.
    validation = validation.equals("false") ? "off" : validation;
    new Constraints()
        .positive("instances", instances)
        .oneOf("journal", journal, "matched", "all")
        .positive("inflightMax", inflightMax)
        .positive("inflightBytesMax", inflightBytesMax.nodeBytes())
        .positive("batchItemsMax", batchItemsMax)
        .positive("messageBytesMax", messageBytesMax)
        .within("depthMax", depthMax, 1, 1000)
        .positive("waitTimeout", waitTimeout)
        .require(
            waitTimeoutMax.compareTo(waitTimeout) >= 0,
            "waitTimeoutMax",
            "must not be shorter than ingest.waitTimeout")
        .notNegative("ratePerSecond", ratePerSecond)
        .positive("rateBurst", rateBurst)
        .notNegative("unmatchedBytesMax", unmatchedBytesMax)
        .oneOf("validation", validation, "refuse", "flag", "strict", "off")
        .positive("queueAgeMax", queueAgeMax)
        .require(
            ClientPriorities.isValid(priorities),
            "priorities",
            "must be names of clients with priorities from 0 to 9, e.g. reports=2,*=6")
        .namedRoles("endpointRoles", endpointRoles.equals("*") ? "" : endpointRoles)
        .verify();
  }

  /** Returns the namespace to which these limits apply. */
  public Scope scope() {
    return inflightBytesMax.scope();
  }

  /** Returns whether {@code endpointRoles} allows a role. */
  public boolean allowsEndpointRole(String role, boolean isUpgraded) {
    if (endpointRoles.equals("none")) {
      return !isUpgraded;
    }
    return endpointRoles.equals("*") || ValueParser.list(endpointRoles).contains(role);
  }
}
