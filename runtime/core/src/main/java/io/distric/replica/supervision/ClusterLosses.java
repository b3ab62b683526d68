package io.distric.replica.supervision;

import io.distric.replica.LocalMember;
import io.distric.replica.LogLoss;
import io.distric.replica.Member;
import io.distric.replica.damage.Acceptance;
import io.distric.replica.damage.LogCopy;
import io.distric.replica.damage.LogInspection;
import io.distric.replica.group.LogKeeper;
import io.distric.replica.server.CopyService;
import io.distric.replica.server.LogServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * Compares the copies that the members have of all logs in the server of this node, and lets a log
 * without a complete copy continue with the most complete one, and without its lost members.
 * Thread-safe; blocks.
 */
public final class ClusterLosses {

  private static final Duration PATIENCE = Duration.ofSeconds(25);
  private static final Duration POLL = Duration.ofMillis(500);

  private final Supervisor supervisor;
  private final LocalMember local;

  /** The state of the members does not allow to accept a loss. Nothing was changed. */
  public static final class NotAcceptedException extends IOException {

    private static final long serialVersionUID = 1;

    NotAcceptedException(String why) {
      super("no loss was accepted: " + why);
    }
  }

  /** The copies of a log, the most complete one first. */
  private record Survey(RaftGroupId id, LogKeeper own, List<LogCopy> copies, LogLoss loss) {}

  ClusterLosses(Supervisor supervisor, LocalMember local) {
    this.supervisor = supervisor;
    this.local = local;
  }

  /**
   * Returns the logs of which a member has a damaged copy.
   *
   * @throws IOException if the logs of this node do not run
   */
  public List<LogLoss> find() throws IOException, InterruptedException {
    return all().stream().filter(LogLoss::isDamaged).toList();
  }

  private List<LogLoss> all() throws IOException, InterruptedException {
    OpenLogs open = supervisor.logs();
    if (open == null) {
      throw new IOException("the replicated logs do not run: " + supervisor.stopped());
    }
    return survey(open.server(), Set.of()).stream().map(Survey::loss).toList();
  }

  /**
   * The members that have to leave, so that no leader overwrites their copies.
   *
   * @param logs those that have one of them, and a majority without them
   */
  public record Removal(Set<String> nodes, Set<String> logs) {}

  /**
   * Finds the lost members that do not answer. Changes nothing.
   *
   * @throws NotAcceptedException if a log waits for one that answers for other logs, or if there is
   *     no loss to accept and no majority to remove them
   */
  public Removal planRemoval(Set<String> lost) throws IOException, InterruptedException {
    return planRemoval(lost, lost.isEmpty() ? List.of() : all());
  }

  static Removal planRemoval(Set<String> lost, List<LogLoss> logs) throws NotAcceptedException {
    Set<String> silent = new TreeSet<>(lost);
    logs.forEach(log -> log.copies().forEach(copy -> silent.remove(copy.node())));
    Set<String> names = new TreeSet<>();
    for (LogLoss log : logs) {
      for (String node : log.absent()) {
        if (silent.contains(node) && log.copies().size() > log.absent().size()) {
          names.add(log.log());
        } else if (lost.contains(node) && !silent.contains(node) && log.isStuck()) {
          throw new NotAcceptedException(
              ("coordinator '%s' is named as lost, but runs without replicated log '%s'. Wait"
                      + " until it has opened this log, or stop it")
                  .formatted(node, log.log()));
        }
      }
    }
    if (logs.stream().noneMatch(LogLoss::isStuck)) {
      requireMajority(logs, silent);
    }
    return new Removal(silent, names);
  }

  /** A namespace without a majority does not keep the cluster from removing a member. */
  private static void requireMajority(List<LogLoss> logs, Set<String> removed)
      throws NotAcceptedException {
    for (LogLoss log : logs) {
      Optional<String> refusal = log.refusal(Set.copyOf(log.absent()));
      boolean ofCluster = !log.log().contains("/");
      if (ofCluster && refusal.isPresent() && !Collections.disjoint(log.absent(), removed)) {
        throw new NotAcceptedException(refusal.get());
      }
    }
  }

  /**
   * Lets the leaders remove lost members, and waits until the other members know this.
   *
   * @throws IOException if a log still has one; the call can be repeated
   */
  public void remove(Removal removal) throws IOException, InterruptedException {
    Set<String> waiting = new TreeSet<>(removal.logs());
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    while (!waiting.isEmpty()) {
      if (System.nanoTime() - deadline > 0) {
        throw new IOException(
            ("the lost coordinators %s are still members of the replicated logs %s. Keep them"
                    + " stopped, and repeat the command")
                .formatted(removal.nodes(), waiting));
      }
      Thread.sleep(POLL);
      OpenLogs open = supervisor.logs();
      if (open != null) {
        for (Survey log : survey(open.server(), removal.nodes())) {
          if (waiting.contains(log.loss.log()) && remove(open.server(), log, removal.nodes())) {
            waiting.remove(log.loss.log());
          }
        }
      }
    }
  }

  /** Returns true if a log has a leader, and no copy has the members. */
  private boolean remove(LogServer server, Survey log, Set<String> nodes)
      throws IOException, InterruptedException {
    String leader = log.own.group().status().leader();
    if (log.copies.stream().allMatch(it -> Collections.disjoint(it.members(), nodes))) {
      return !leader.isEmpty();
    }
    if (leader.equals(local.nodeId())) {
      log.own.remove(nodes);
    }
    for (Member member : others(server, log.own)) {
      if (member.nodeId().equals(leader)) {
        var _ = CopyService.remove(server.ratis(), log.id, member, nodes).await();
      }
    }
    return false;
  }

  /**
   * Accepts the losses of the logs that cannot heal, and waits until they can.
   *
   * @param lost members whose data will never come back
   * @return the damaged logs, as they were before
   * @throws IOException if not all were accepted; the call can be repeated
   */
  public List<LogLoss> accept(Set<String> lost) throws IOException, InterruptedException {
    List<LogLoss> losses = find();
    Set<String> stuck = new TreeSet<>();
    for (LogLoss loss : losses.stream().filter(LogLoss::isStuck).toList()) {
      Optional<String> refusal = loss.refusal(lost);
      if (refusal.isPresent()) {
        throw new NotAcceptedException(refusal.get());
      }
      stuck.add(loss.log());
    }
    // A member that has answered is only away while it opens its logs again.
    Set<String> gone = new HashSet<>(lost);
    gone.retainAll(losses.stream().flatMap(loss -> loss.absent().stream()).toList());
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    while (!stuck.isEmpty()) {
      if (System.nanoTime() - deadline > 0) {
        throw new IOException(
            "the replicated logs %s do not continue yet; read the logs of their coordinators, and repeat the command"
                .formatted(stuck));
      }
      advance(stuck, gone);
      Thread.sleep(POLL);
    }
    return losses;
  }

  private void advance(Set<String> stuck, Set<String> lost)
      throws IOException, InterruptedException {
    OpenLogs open = supervisor.logs();
    if (open == null) {
      return;
    }
    for (Survey log : survey(open.server(), Set.of())) {
      if (log.loss.heals()) {
        stuck.remove(log.loss.log());
      } else if (stuck.contains(log.loss.log())
          && log.loss.isStuck()
          && log.loss.refusal(lost).isEmpty()) {
        decide(open.server(), log);
      }
    }
  }

  private void decide(LogServer server, Survey log) throws IOException, InterruptedException {
    LogCopy best = log.copies.getFirst();
    if (!best.members().contains(best.node())) {
      throw new IOException(
          "the most complete copy of replicated log '%s', on %s, has no list of members with this node; stop it, and name it as lost"
              .formatted(log.loss.log(), best.node()));
    }
    long term = log.copies.stream().mapToLong(LogCopy::term).max().orElseThrow();
    var decision =
        new Acceptance(
            best.last(),
            TermIndex.valueOf(term + LogInspection.UNSEEN_TERMS_MAX, log.loss.requiredIndex()));
    if (best.node().equals(local.nodeId())) {
      log.own.accept(decision);
    }
    for (Member member : others(server, log.own)) {
      if (member.nodeId().equals(best.node())) {
        var _ = CopyService.ask(server.ratis(), log.id, member, decision).await();
      }
    }
  }

  /** Asks all members except some, whose silence would cost a time-out. */
  private List<Survey> survey(LogServer server, Set<String> skipped)
      throws IOException, InterruptedException {
    Map<RaftGroupId, LogKeeper> logs = server.guard().logs();
    Map<RaftGroupId, List<CopyService.Answer>> answers = new HashMap<>();
    for (var log : logs.entrySet()) {
      List<CopyService.Answer> asked = new ArrayList<>(List.of(log.getValue()::describe));
      for (Member member : others(server, log.getValue())) {
        if (!skipped.contains(member.nodeId())) {
          asked.add(CopyService.ask(server.ratis(), log.getKey(), member, null));
        }
      }
      answers.put(log.getKey(), asked);
    }
    List<Survey> surveys = new ArrayList<>();
    for (var log : logs.entrySet()) {
      List<LogCopy> copies = new ArrayList<>();
      for (CopyService.Answer answer : answers.getOrDefault(log.getKey(), List.of())) {
        answer.await().ifPresent(copies::add);
      }
      copies.sort(Comparator.comparing(LogCopy::last).reversed().thenComparing(LogCopy::node));
      if (!copies.isEmpty()) {
        surveys.add(new Survey(log.getKey(), log.getValue(), copies, loss(log.getValue(), copies)));
      }
    }
    surveys.sort(Comparator.comparing(it -> it.loss.log()));
    return surveys;
  }

  /** If a log has lost its list of members, those of the other logs are asked. */
  private List<Member> others(LogServer server, LogKeeper log) {
    boolean hasList = !log.group().members().list().isEmpty();
    Map<String, Member> others = new TreeMap<>();
    for (LogKeeper each : hasList ? List.of(log) : server.guard().logs().values()) {
      each.group().members().list().forEach(member -> others.put(member.nodeId(), member));
    }
    others.remove(local.nodeId());
    return List.copyOf(others.values());
  }

  private LogLoss loss(LogKeeper log, List<LogCopy> copies) {
    Set<String> absent = new TreeSet<>();
    copies.forEach(copy -> absent.addAll(copy.members()));
    copies.forEach(copy -> absent.remove(copy.node()));
    Path logs = log.folder().resolveSibling("");
    String prefix = logs.equals(local.dir()) ? "" : logs.resolveSibling("").getFileName() + "/";
    return new LogLoss(
        prefix + log.group().name(),
        copies.stream()
            .map(it -> new LogLoss.Copy(it.node(), it.last().getIndex(), it.healing() != null))
            .toList(),
        List.copyOf(absent),
        copies.stream().mapToLong(LogCopy::requiredIndex).max().orElseThrow(),
        copies.stream().anyMatch(copy -> copy.canLead(copies)));
  }
}
