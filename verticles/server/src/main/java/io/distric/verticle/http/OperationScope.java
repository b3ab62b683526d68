package io.distric.verticle.http;

import io.distric.access.Client;
import io.distric.access.Role;
import io.distric.api.Problem;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * How the scope of a key applies to each operation of the HTTP API, and to each gRPC method. An
 * operation that is not listed is {@link #CLOSED}.
 */
public enum OperationScope {

  /** Shows and changes nothing that a scope limits. A ticket has the scope of its key. */
  OPEN(
      """
      sendToNamespaceEndpoint
      getOpenApi getAsyncApi getIdentity createTicket getLiveness getReadiness getMetrics
      listNamespaces
      sendToEndpoint grpc.reflection.v1.ServerReflection/ServerReflectionInfo
      """),

  /** The path names a workflow, which the {@code RequestGate} checks. */
  WORKFLOW_IN_PATH(
      "getWorkflow getWorkflowGraph moveInstances sendSignalByKey pauseWorkflow resumeWorkflow"),

  /** The path names a live table, which the {@code RequestGate} checks. */
  TABLE_IN_PATH("listRows clearTable getRow putRow deleteRow loadRows finishLoad"),

  /** The handler leaves out the tables that are outside of the scope. */
  TABLE_LIST("listTables"),

  /** The evaluator checks the workflows that a message starts or signals. */
  MESSAGE("sendMessages runWorkflow distric.v1.Ingest/Send distric.v1.Ingest/SendStream"),

  /** The handler treats instances of other workflows as missing, and leaves out their events. */
  INSTANCES(
      """
      listWorkflowSummaries startBulkAction listBulkActions getBulkAction stopBulkAction
      listInstances countInstances getInstance getInstanceGraph cancelInstance sendSignal
      retryInstance moveInstance listDeadLetterCauses listDeadLetters retryDeadLetters
      pauseInstance resumeInstance
      discardDeadLetters listTasks getTask openStream distric.v1.Results/Subscribe
      repairInstance restartInstance
      """),

  /** The coordinator limits the offers and the reports of the worker. */
  TASKS("distric.v1.Workers/Connect"),

  /** Concerns all workflows, so that a key with a scope of workflows is refused. */
  CLOSED(
      """
      explainMessage listStoredMessages getWindow tryMessage replayMessages assistEditor
      listDecisions replayProposal
      listWindows resetWindowKey fillWindow finishFill
      listItems getItem listRuleStatistics listRules createRule getRule putRule deleteRule
      listWorkflows createWorkflow putWorkflow deleteWorkflow
      listSchedules createSchedule getSchedule putSchedule deleteSchedule
      listDescriptors getDescriptor putDescriptor deleteDescriptor
      applyCatalog listCatalogVersions getCatalogVersion diffCatalogVersions rollbackCatalog
      rollbackItems requireApproval changeInEmergency
      listProposals getProposal approveProposal rejectProposal withdrawProposal
      getActivity listFindings getChecklist getClusterStatus listNodes
      addCoordinator removeCoordinator
      transferLeader drainCoordinator finishUpgrade releaseCluster backup
      createNamespace placeNamespace limitNamespace deleteNamespace
      listEndpoints listSources listSecrets listWorkers scaleWorker listTaskTypes
      listPauses pauseTaskType resumeTaskType pauseConnection resumeConnection pauseSchedule
      resumeSchedule runSchedule
      listTaskLimits limitTasks removeTaskLimit listWebhooks createWebhook deleteWebhook
      listTokens createToken revokeToken listAudit distric.v1.Coordinators/Connect
      distric.v1.Coordinators/ConnectNamespace
      """);

  private static final Map<String, OperationScope> BY_OPERATION = new HashMap<>();

  static {
    for (OperationScope scope : values()) {
      for (String operation : scope.operations.strip().split("\\s+", -1)) {
        if (BY_OPERATION.put(operation, scope) != null) {
          throw new IllegalStateException("the operation '" + operation + "' is listed twice");
        }
      }
    }
  }

  private final String operations;

  OperationScope(String operations) {
    this.operations = operations;
  }

  /** Returns the treatment of an operation by its id, or of a gRPC method with its service. */
  public static OperationScope of(String operation) {
    return BY_OPERATION.getOrDefault(operation, CLOSED);
  }

  /** Returns all operations and methods that are listed. */
  public static Set<String> listed() {
    return Set.copyOf(BY_OPERATION.keySet());
  }

  /** Returns whether the scope of a client allows such an operation, at least for some names. */
  public boolean isOpenTo(Client client) {
    boolean allWorkflows = !client.scope().workflows().isLimited();
    return switch (this) {
      case OPEN, WORKFLOW_IN_PATH, MESSAGE, INSTANCES, TASKS -> true;
      case TABLE_IN_PATH, TABLE_LIST -> allWorkflows || client.roles().contains(Role.DATA);
      case CLOSED -> allWorkflows;
    };
  }

  /**
   * Returns an error if the scope of a client does not allow a request, or null.
   *
   * @param name the value of <code>{id}</code> in the path, or an empty text
   */
  public static @Nullable Problem refusal(Client client, String operation, String name) {
    OperationScope treatment = of(operation);
    if (!treatment.isOpenTo(client)) {
      return client.scope().refusal("the operation " + operation);
    }
    return switch (treatment) {
      case WORKFLOW_IN_PATH -> client.scope().refusalOfWorkflow(name);
      case TABLE_IN_PATH -> client.scope().refusalOfTable(name);
      case OPEN, TABLE_LIST, MESSAGE, INSTANCES, TASKS, CLOSED -> null;
    };
  }
}
