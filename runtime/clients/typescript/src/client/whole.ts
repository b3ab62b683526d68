// Throws an IncompleteError for an answer that lacks a part of the result.
import { IncompleteError } from "../errors.js";
import type { BatchItem, BulkAction, Instance, Receipt, Schemas } from "./types.js";

const TIMED_OUT = "DC-7006";

/** The message and the code of an error. */
type Lack = [string, string | undefined];

/** Requires that the wait for the results or for the signal of a message has succeeded. */
export function wholeReceipt(receipt: Receipt, awaitsResults: boolean): Receipt {
  const lack = awaitsResults ? (lackOfActions(receipt) ?? lackOfResults(receipt)) : lackOfSignal(receipt);
  if (lack) throw new IncompleteError(...lack, receipt);
  return receipt;
}

/** Requires that an instance has used the signal, if the call has waited for that. */
export function wholeSignal(instance: Instance): Instance {
  const lack = lackOfSignal(instance);
  if (lack) throw new IncompleteError(...lack, instance);
  return instance;
}

/** Requires that a cancellation has not made a dead letter of its instance. */
export function wholeCancellation(instance: Instance): Instance {
  if (instance.status !== "failed") return instance;
  const message = `instance ${instance.workflow_instance_id} has failed instead, and is a dead letter`;
  throw new IncompleteError(message, instance.error?.code, instance);
}

/** Requires that no message was refused, and that each wait has succeeded. */
export function wholeBatch(items: BatchItem[], awaitsResults: boolean): BatchItem[] {
  for (const item of items) {
    const lack = lackOfItem(item, awaitsResults);
    if (!lack) continue;
    const incomplete = new IncompleteError(`message ${item.index} of the batch: ${lack[0]}`, lack[1], items);
    incomplete.outcomeUnknown = items.some(({ error }) => error?.outcome === "unknown");
    throw incomplete;
  }
  return items;
}

/** Requires that the change of no instance was refused. */
export function wholeChanges<Result extends Schemas["OperationResult" | "MoveResult" | "DeadRequestResult"]>(
  results: Result[],
): Result[] {
  const first = results.find(({ error }) => error);
  if (!first?.error) return results;
  const count = results.filter(({ error }) => error).length;
  const refused: Schemas["OperationResult" | "MoveResult" | "DeadRequestResult"] = first;
  const [things, id] = "id" in refused ? ["dead letters", refused.id] : ["instances", refused.workflow_instance_id];
  const message = `refused ${things}: ${count}; the first is ${id}: ${first.error.message}`;
  throw new IncompleteError(message, first.error.code, results);
}

/** Requires that an action has changed all its instances. A dry run only has to complete. */
export function wholeAction(action: BulkAction): BulkAction {
  const { status, done, refused, dead_letters: letters = 0, undoing = 0 } = action;
  if (status === "completed" && (action.dry_run || refused + letters + undoing === 0)) return action;
  const counts = `${done} done, ${refused} refused, ${letters} dead letters, ${undoing} undoing`;
  const why = action.message ? `; ${action.message}` : "";
  const message = `bulk action ${action.bulk_action_id} is ${status}: ${counts}${why}`;
  throw new IncompleteError(message, action.refusals.at(0)?.code, action);
}

function lackOfItem(item: BatchItem, awaitsResults: boolean): Lack | undefined {
  if (item.error) return [`refused with ${item.error.code}: ${item.error.detail}`, item.error.code];
  return awaitsResults ? (lackOfActions(item) ?? lackOfResults(item)) : undefined;
}

/** A cancellation that finds no instance has its result. */
function lackOfActions({ signals = [], cancellations = [] }: Receipt | BatchItem): Lack | undefined {
  for (const action of [...signals, ...cancellations]) {
    const isRefused = action.status === "refused" || (action.refused ?? 0) > 0;
    if (!isRefused && !("signal" in action && action.status === "unmatched")) continue;
    const what = "signal" in action ? `signal '${action.signal}'` : "cancellation";
    const fault = isRefused ? "was refused" : "has reached no instance";
    const why = action.reason ? `: ${action.reason}` : "";
    return [`the ${what} for workflow '${action.workflow_id}' ${fault}${why}`, undefined];
  }
  return undefined;
}

function lackOfResults({ instances = [], results = [] }: Receipt | BatchItem): Lack | undefined {
  const failed = results.find(({ status }) => status !== "completed");
  if (failed) {
    const why = failed.error ? `: ${failed.error.message}` : "";
    return [`instance ${failed.workflow_instance_id} has ended as ${failed.status}${why}`, failed.error?.code];
  }
  const ended = new Set(results.map((it) => it.workflow_instance_id));
  const open = instances.find((id) => !ended.has(id));
  return open === undefined ? undefined : [`instance ${open} has no result yet; wait for it again`, TIMED_OUT];
}

function lackOfSignal({ wait_outcome = "used", signal_advice = "done" }: Receipt | Instance): Lack | undefined {
  if (wait_outcome === "used" && signal_advice === "done") return undefined;
  const message = `the wait for the signal has ended with '${wait_outcome}'; follow the signal_advice of the answer`;
  return [message, wait_outcome === "timeout" ? TIMED_OUT : undefined];
}
