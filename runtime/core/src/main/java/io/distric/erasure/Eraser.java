package io.distric.erasure;

import io.distric.api.ErasedIds;
import io.distric.command.Command;
import io.distric.command.Erasure;
import io.distric.command.ErasureTarget;
import io.distric.command.ErasureTarget.Kind;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Gatherers;

/**
 * Sends the commands of one erasure. Each method can be repeated after an interruption, and blocks.
 *
 * @param earlier for a restore: the ids that the erasure has found in the original cluster
 * @param log applies the commands
 */
public record Eraser(
    SearchedData data, Erasure erasure, ErasureSearch.Subject subject, FoundIds earlier, Log log) {

  /** Maximum number of targets in a command, which messages wait for. */
  private static final int PAGE = 50;

  /** The logs of the partitions. */
  @FunctionalInterface
  public interface Log {
    /** Returns when this coordinator has applied a command. Throws if it was refused. */
    void submit(int partition, Command command) throws IOException;
  }

  /**
   * See {@link ErasureSearch#run}.
   *
   * @param leavesOpen whether open instances and their data are only named
   */
  public Findings search(boolean leavesOpen) throws IOException, InterruptedException {
    return new ErasureSearch(data, erasure, subject, earlier)
        .run(leavesOpen ? ErasureSearch.Open.STAY : ErasureSearch.Open.END);
  }

  private Findings searchAtRest() throws IOException, InterruptedException {
    return new ErasureSearch(data, erasure, subject, earlier).run(ErasureSearch.Open.END_AT_REST);
  }

  /**
   * Ends the selected open instances at once, without undos and guards, as a restore needs it. No
   * message may arrive meanwhile. Returns the findings afterwards, which have no open instance.
   */
  public Findings endOpen() throws IOException, InterruptedException {
    Findings found = searchAtRest();
    while (!found.open().isEmpty()) {
      send(found.open().stream().map(id -> new ErasureTarget(Kind.OPEN_INSTANCE, id)).toList());
      Findings after = searchAtRest();
      if (after.open().equals(found.open())) {
        throw new IOException("instance " + found.open().getFirst() + " cannot be ended");
      }
      found = after;
    }
    return found;
  }

  /** Hides the findings, and adds the erasure to the list. They must have no open instance. */
  public void erase(Findings found) throws IOException {
    completeLastPage();
    if (found.targets().isEmpty()) {
      log.submit(0, new Command.Erase(erasure, List.of()));
    }
    send(found.targets());
  }

  /** An interruption can have left ids that only some partitions hide. */
  public void completeLastPage() throws IOException {
    ErasedIds first = data.hiddenBy(erasure.id(), 0);
    for (int p = 1; p < data.machines().size(); p++) {
      ErasedIds missing = first.without(data.machines().get(p).engine().erasures().hidden());
      Set<UUID> instances = Set.copyOf(missing.instances());
      send(
          missing.all().stream()
              .map(
                  id ->
                      new ErasureTarget(instances.contains(id) ? Kind.INSTANCE : Kind.MESSAGE, id))
              .toList());
    }
  }

  private void send(List<ErasureTarget> targets) throws IOException {
    for (List<ErasureTarget> page : targets.stream().gather(Gatherers.windowFixed(PAGE)).toList()) {
      for (int p = 0; p < data.machines().size(); p++) {
        log.submit(p, new Command.Erase(erasure, page));
      }
    }
  }
}
