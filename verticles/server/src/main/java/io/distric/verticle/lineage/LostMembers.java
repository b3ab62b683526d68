package io.distric.verticle.lineage;

import io.distric.backup.LineageFiles;
import io.distric.grpc.v1.Status;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The coordinators that an operator has named as lost, until they are members again. The members
 * copy the list from each other, so that a lost one learns of it from any leader. Thread-safe; only
 * the methods that use the file block.
 */
public final class LostMembers {

  static final int NODES_MAX = 64;

  private static final Logger LOG = LoggerFactory.getLogger(LostMembers.class);

  private final LineageFiles files;
  private final AtomicReference<List<String>> nodes = new AtomicReference<>(List.of());
  private final ReentrantLock writing = new ReentrantLock();
  private volatile List<String> stored = List.of();
  private volatile String self = "";
  private volatile boolean startedAsMember;

  /** The members that have sent a list without this node since it has joined. */
  private final Set<String> informed = ConcurrentHashMap.newKeySet();

  LostMembers(LineageFiles files) {
    this.files = files;
  }

  /**
   * Sets the id of this node.
   *
   * @param isMember whether it starts with the data of a member
   */
  public void startAs(String node, boolean isMember) {
    self = node;
    startedAsMember = isMember;
    informed.clear();
  }

  /** Reads the file. */
  void read() {
    try {
      stored = files.lostMembers();
      add(stored);
    } catch (IOException unreadable) {
      LOG.warn(
          "The list of lost members cannot be read; the others send theirs: {}",
          unreadable.toString());
    }
  }

  /** Stores the decision of an operator, after the logs have removed the members. */
  public void remember(Collection<String> lost) throws IOException {
    add(lost);
    store();
  }

  private void add(Collection<String> lost) {
    nodes.updateAndGet(
        old -> {
          List<String> all = Stream.concat(old.stream(), lost.stream()).distinct().toList();
          return all.subList(Math.max(0, all.size() - NODES_MAX), all.size());
        });
  }

  /** Forgets those that are members of the cluster. */
  void forget(List<String> members) {
    nodes.updateAndGet(old -> old.stream().filter(it -> !members.contains(it)).toList());
  }

  /** Returns their node ids. */
  public List<String> list() {
    return nodes.get();
  }

  /** Writes the file if it is out of date. */
  void store() throws IOException {
    writing.lock();
    try {
      List<String> present = list();
      if (!present.equals(stored)) {
        files.setLostMembers(present);
        stored = present;
      }
    } finally {
      writing.unlock();
    }
  }

  /** Takes the list of another coordinator. Returns whether it proves that this node is lost. */
  boolean learn(Status peer, List<String> members) {
    List<String> theirs = peer.getLostMembersList();
    add(theirs.stream().filter(it -> !members.contains(it)).toList());
    if (!theirs.contains(self)) {
      if (members.contains(self) && members.contains(peer.getNode())) {
        informed.add(peer.getNode());
      }
      return false;
    }
    // A follower, or a late status, can still name a node that has joined again.
    return (startedAsMember || informed.contains(peer.getNode()))
        && peer.getLeadsList().stream()
            .anyMatch(
                log -> log.getGroup().equals("catalog") && !log.getNodesList().contains(self));
  }
}
