package io.distric.replica;

import io.distric.storage.DurableFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The addresses that this node has adopted for other members. They have priority over those in the
 * logs, which Ratis never changes, and which only a leader could write. They are stored, so that a
 * restart does not lead this node back to an old copy of a member. Thread-safe.
 */
public final class AddressBook {

  private static final Logger LOG = LoggerFactory.getLogger(AddressBook.class);

  private final Path file;
  private final Supplier<String> own;
  private final Map<String, String> adopted = new ConcurrentHashMap<>();

  /** The address that each member has stated in its last answer to a call of this node. */
  private final Map<String, String> stated = new ConcurrentHashMap<>();

  /**
   * Reads the adopted addresses. A damaged file has none, so that they are adopted again.
   *
   * @param dir folder of the logs
   * @param own returns the address that this node states
   */
  public AddressBook(Path dir, Supplier<String> own) throws IOException {
    this.file = dir.resolve("addresses");
    this.own = own;
    Member.readAll(file).orElse(List.of()).forEach(it -> adopted.put(it.nodeId(), it.address()));
  }

  /** The address that this node states. */
  public String own() {
    return own.get();
  }

  /** Returns a member of a log with the address at which this node has to call it. */
  public Member resolve(Member stored) {
    return new Member(stored.nodeId(), adopted.getOrDefault(stored.nodeId(), stored.address()));
  }

  /** Sets the address of a member. Blocks. */
  public synchronized void adopt(Member moved) {
    adopted.put(moved.nodeId(), moved.address());
    stated.remove(moved.nodeId());
    List<Member> all =
        adopted.entrySet().stream().map(it -> new Member(it.getKey(), it.getValue())).toList();
    try {
      DurableFile.replace(file, Member.text(all));
    } catch (IOException failed) {
      LOG.warn(
          "The address {} of coordinator {} was not stored, so that this node has to adopt it again"
              + " after a restart: {}. Check the disk",
          moved.address(),
          moved.nodeId(),
          failed.toString());
    }
  }

  /**
   * Notes the address that a member has stated in an answer. It differs from the called one if two
   * names lead to the same port.
   */
  public void noteAnswer(String node, String address) {
    stated.put(node, address);
  }

  /** The address from {@link #noteAnswer}; empty without an answer. */
  public String stated(String node) {
    return stated.getOrDefault(node, "");
  }

  /** Whether a caller states another address than the one that this node has adopted for it. */
  public boolean isReplaced(String node, String address) {
    String present = adopted.get(node);
    return present != null && !isAt(new Member(node, present), address);
  }

  /** Whether a caller that states an address is the member itself, and not a copy elsewhere. */
  public boolean isAt(Member stored, String address) {
    return address.equals(resolve(stored).address()) || address.equals(stated.get(stored.nodeId()));
  }
}
