package io.distric.task.run;

import io.distric.command.Command;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * An HTTP attempt that waits for its first response without a thread.
 *
 * @param response ends with the first request. Cancelling it interrupts the attempt
 * @param endsQuickly whether an event loop can run {@code rest}
 * @param rest runs the rest of the attempt, and returns its report
 */
public record BegunAttempt(
    CompletableFuture<?> response, BooleanSupplier endsQuickly, Supplier<Command> rest) {}
