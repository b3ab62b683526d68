export type { components, operations, paths } from "./api.js";
export type { BulkActions, BulkStartOptions, BulkWaitOptions } from "./client/bulk-actions.js";
export { type ApplyOptions, Client, type RequestOptions, type RunOptions } from "./client/client.js";
export type { DeadLetterFilter, DeadLetters, DeadRequestFilter } from "./client/dead-letters.js";
export type { EventStream, Gap, StreamEvent, Subscription } from "./client/events.js";
export type {
  AcceptOptions,
  CancelOptions,
  ConfirmOptions,
  InstanceFilter,
  InstanceHandle,
  Instances,
  MoveAllOptions,
  MoveOptions,
  RestartOptions,
  SignalOptions,
  WaitOptions,
} from "./client/instances.js";
export type { Listing, Page } from "./client/listing.js";
export type { SendOptions } from "./client/messages.js";
export type { PauseKind, PauseOptions, Pauses } from "./client/pauses.js";
export type { RowKey, RowOptions, Tables } from "./client/tables.js";
export type { CallOptions, ClientOptions } from "./client/transport.js";
export type * from "./client/types.js";
export {
  DistricError,
  IncompleteError,
  InstanceFailedError,
  InvalidRequestError,
  ProblemError,
  type ProblemKind,
  UnreachableError,
  WaitTimeoutError,
  WorkerRefusedError,
} from "./errors.js";
export { Decimal, type Json, type JsonObject, NotJsonError, parse, stringify } from "./json.js";
export type { LogLevel, TaskContext, TaskLog } from "./worker/context.js";
export type { Logger, WorkerOptions } from "./worker/options.js";
export type { Input, Returned, ParameterType, TaskParameters } from "./worker/parameters.js";
export { TaskError, type TaskErrorOptions } from "./worker/task-error.js";
export {
  type Task,
  task,
  type TaskDefinition,
  type TaskFunction,
  type TaskOptions,
  type TaskOptionsWithResult,
} from "./worker/task.js";
export { Worker } from "./worker/worker.js";
