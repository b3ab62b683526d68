package io.distric.verticle.workers;

import io.distric.access.Client;
import io.distric.api.ProblemCode;
import io.distric.api.Receipt;
import io.distric.catalog.ActiveCatalog;
import io.distric.command.Command;
import io.distric.command.Entry;
import io.distric.command.FieldChanges;
import io.distric.command.Requester;
import io.distric.command.SenderRoles;
import io.distric.command.TaggedFields;
import io.distric.command.UpgradeMark;
import io.distric.dsl.ast.Options;
import io.distric.protocol.Addresses;
import io.distric.protocol.EvaluatedBatch;
import io.distric.verticle.coordinate.ScheduledRuns;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.running.RunningNamespace;
import java.util.List;

/** Starts the instance of a {@link HostRun}. Blocks. */
record HostRunStarter(RunningNamespace namespace) {

  /** Returns the id of the instance. Refuses an idempotency key that has already started one. */
  String start(Entry.Definition definition, byte[] input, Client client, String key) {
    long now = namespace.gateway.clock().millis();
    ActiveCatalog active = namespace.activeCatalog();
    long catalog = active.version();
    Requester sender = client.requester();
    Command.AcceptMessage message =
        new Command.AcceptMessage(
            sender.name(),
            key,
            0,
            null,
            null,
            now,
            catalog,
            List.of(),
            input,
            FieldChanges.NONE,
            List.of(
                new Command.Run(
                    "",
                    HostRunWorkflow.ID,
                    definition.version(),
                    input,
                    Options.NONE,
                    UpgradeMark.set(TaggedFields.NONE, active.upgraded()))),
            List.of(),
            TaggedFields.NONE.with(TaggedFields.Field.ROLES, SenderRoles.toText(sender.roles())));
    EvaluatedBatch batch =
        new EvaluatedBatch(
            "",
            0,
            catalog,
            new long[1],
            List.of(message),
            now,
            List.of(),
            new EvaluatedBatch.Relayed(List.of(definition), new long[1]));
    Receipt receipt =
        namespace.gateway.accept(
            Addresses.coordinate(0), new ScheduledRuns.Manual(batch)::withReplyTo);
    if (receipt.duplicate()) {
      // The hosts and the cursor of this request may not fit the first run.
      throw new RefusedException(
          ProblemCode.KEY_REUSED.problem(
              "the idempotency key has already started the instance "
                  + receipt.instances()
                  + ", so nothing runs again; 'distric instance why ID' shows its state"));
    }
    return receipt.instances().getFirst().toString();
  }
}
