package io.distric.verticle.coordinate;

import io.distric.api.Problem;
import io.distric.command.Command;
import io.distric.protocol.EvaluatedBatch;
import io.distric.protocol.OperatorCommands;
import io.distric.protocol.ReportBatch;
import io.distric.workflow.state.messages.UsedKey;
import io.vertx.core.eventbus.Message;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Commands that arrived together. They may be split over several log entries, in order. */
sealed interface Work {

  List<? extends Command> commands();

  default int size() {
    return commands().size();
  }

  default Command command(int position) {
    return commands().get(position);
  }

  /**
   * Messages of clients.
   *
   * @param batch evaluated messages
   * @param arrivedNanos when the batch arrived here, by {@link System#nanoTime}
   */
  record Messages(EvaluatedBatch batch, long arrivedNanos) implements Work {
    @Override
    public List<Command.AcceptMessage> commands() {
      return batch.messages();
    }

    /** Returns a part of the messages, see {@link EvaluatedBatch#part}. */
    Messages part(SortedMap<Integer, Command.AcceptMessage> selected) {
      return new Messages(batch.part(selected), arrivedNanos);
    }

    /** Marks the messages at some positions, so that the engine starts no key of them. */
    Messages withUnknownKeys(Set<Integer> positions) {
      if (positions.isEmpty()) {
        return this;
      }
      List<Command.AcceptMessage> marked = new ArrayList<>(batch.messages());
      positions.forEach(i -> marked.set(i, UsedKey.markUnknown(marked.get(i))));
      return new Messages(batch.withMessages(marked), arrivedNanos);
    }

    /**
     * Refuses some messages, and returns the others.
     *
     * @param replies the replies by the positions of their messages
     */
    Messages without(Map<Integer, Problem> replies, BiConsumer<Work, Problem> refuse) {
      if (replies.isEmpty()) {
        return this;
      }
      SortedMap<Integer, Command.AcceptMessage> others = new TreeMap<>();
      Map<Problem, SortedMap<Integer, Command.AcceptMessage>> refused = new LinkedHashMap<>();
      for (int i = 0; i < size(); i++) {
        Problem reply = replies.get(i);
        (reply == null ? others : refused.computeIfAbsent(reply, _ -> new TreeMap<>()))
            .put(i, commands().get(i));
      }
      refused.forEach((reply, messages) -> refuse.accept(part(messages), reply));
      return part(others);
    }

    /**
     * Returns consecutive messages. Their time of arrival sorts them behind the earlier ones.
     *
     * @param to position after the last message
     */
    Messages range(int from, int to) {
      if (from == 0 && to == size()) {
        return this;
      }
      SortedMap<Integer, Command.AcceptMessage> selected = new TreeMap<>();
      for (int i = from; i < to; i++) {
        selected.put(i, batch.messages().get(i));
      }
      return new Messages(batch.part(selected), arrivedNanos + from);
    }
  }

  /**
   * Task results from a worker. The worker repeats them until it gets a reply.
   *
   * @param batch task results
   * @param request event-bus request to reply to when all results are in the log
   * @param received the batch in the request, with the results that {@link ResultMemory} replaced
   */
  record Reports(ReportBatch batch, Message<?> request, ReportBatch received) implements Work {
    @Override
    public List<Command> commands() {
      return batch.reports();
    }
  }

  /**
   * Commands of an operator.
   *
   * @param batch the commands
   * @param request event-bus request to reply to when all commands are in the log
   */
  record Operations(OperatorCommands batch, Message<?> request) implements Work {
    @Override
    public List<Command> commands() {
      return batch.commands();
    }
  }

  /**
   * Commands about the keys of {@code once}. They keep their place among the messages.
   *
   * @param arrivedNanos when they were queued, by {@link System#nanoTime}
   * @param onEnd learns whether a part of them was applied
   */
  record KeyCommands(List<Command> commands, long arrivedNanos, Consumer<Boolean> onEnd)
      implements Work {}

  /**
   * Commands of the leader itself, for example when a timer is due or a worker is lost. Nobody
   * waits for a reply.
   */
  record LeaderCommands(List<Command> commands) implements Work {}
}
