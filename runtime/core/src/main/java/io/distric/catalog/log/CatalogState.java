package io.distric.catalog.log;

import io.distric.access.AccessState;
import io.distric.access.Proposal.Decision;
import io.distric.access.Proposal.Status;
import io.distric.access.ReviewStep;
import io.distric.access.Reviews;
import io.distric.access.Sha256;
import io.distric.api.Problem;
import io.distric.catalog.log.CatalogApplied.Activated;
import io.distric.catalog.log.CatalogApplied.BlobsMissing;
import io.distric.catalog.log.CatalogApplied.Declined;
import io.distric.catalog.log.CatalogApplied.Stored;
import io.distric.catalog.log.CatalogApplied.Superseded;
import io.distric.catalog.log.CatalogEntry.Activate;
import io.distric.catalog.log.CatalogEntry.ActivateApproved;
import io.distric.catalog.log.CatalogEntry.Administer;
import io.distric.catalog.log.CatalogEntry.PutBlobs;
import io.distric.catalog.log.CatalogEntry.Review;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The state of the catalog that all coordinators have: its latest versions and their blobs, and the
 * access keys with the audit log. Each {@link CatalogEntry} changes it in the same way everywhere.
 * Confined to the thread that applies the log.
 */
final class CatalogState {

  /**
   * Maximum size in bytes of the blobs without a version. If it is exceeded, all of them are
   * removed. A constant, because all replicas must behave the same.
   */
  private static final long WAITING_BYTES_MAX = 512L << 20;

  private final List<CatalogVersion> versions;
  private final Map<String, byte[]> blobs;
  private final BlobUses uses = new BlobUses();

  /** Hashes of blobs that no version uses yet. */
  private final Set<String> waiting = new HashSet<>();

  private long waitingBytes;
  private Manifest manifest;
  private AccessState access;

  CatalogState(CatalogView view) {
    this.versions = new ArrayList<>(view.versions());
    this.blobs = new LinkedHashMap<>(view.blobs());
    this.manifest = view.manifest();
    this.access = view.access();
    versions.forEach(version -> uses.add(parts(version.root(), view.manifest(version))));
    blobs.forEach(
        (hash, bytes) -> {
          if (!uses.has(hash)) {
            waiting.add(hash);
            waitingBytes += bytes.length;
          }
        });
  }

  CatalogView view() {
    return new CatalogView(versions, blobs, manifest, access);
  }

  AccessState access() {
    return access;
  }

  CatalogApplied apply(CatalogEntry entry) {
    return switch (entry) {
      case PutBlobs put -> keep(put);
      case Activate activate -> activate(activate, !access.approvals().required());
      case Administer administer -> administer(administer);
      case Review review -> review(review);
      case ActivateApproved approved -> activate(approved);
    };
  }

  private CatalogApplied administer(Administer entry) {
    if (access.approvals().last() > 0) {
      // Otherwise, proposals would expire only with the next step of a review.
      access = reviews(entry.when()).state();
    }
    Problem refusal = access.refusal(entry.change());
    if (refusal != null) {
      return new Declined(refusal);
    }
    if (entry.change().isAudited()) {
      beginAudit();
      access = access.recorded(entry.when(), entry.who(), entry.what(), entry.from());
    }
    access = access.with(entry.change());
    return new Stored();
  }

  private CatalogApplied review(Review review) {
    byte[] content = {};
    if (review.step() instanceof ReviewStep.Propose propose) {
      if (!access.approvals().required()) {
        return new Superseded();
      }
      List<String> missing =
          propose.parts().stream().filter(hash -> !blobs.containsKey(hash)).toList();
      if (!missing.isEmpty()) {
        return new BlobsMissing(missing);
      }
      content = take(propose.parts());
    }
    Reviews reviews = reviews(review.when());
    Problem refusal =
        reviews.apply(review.step(), review.when(), review.who(), review.from(), content);
    access = reviews.state();
    return refusal == null ? new Stored() : new Declined(refusal);
  }

  private Reviews reviews(long now) {
    beginAudit();
    Reviews reviews = new Reviews(access);
    reviews.expire(now);
    return reviews;
  }

  /** Joins blobs, and removes those that no version uses. */
  private byte[] take(List<String> hashes) {
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    for (String hash : hashes) {
      content.writeBytes(Objects.requireNonNull(blobs.get(hash)));
    }
    for (String hash : hashes) {
      if (waiting.remove(hash)) {
        waitingBytes -= Objects.requireNonNull(blobs.remove(hash)).length;
      }
    }
    return content.toByteArray();
  }

  private CatalogApplied activate(ActivateApproved approved) {
    Activate activate = approved.activate();
    long proposal = approved.proposal();
    access = reviews(activate.when()).state();
    if (proposal != 0) {
      Problem refusal =
          access.approvals().refusal(proposal, Status.APPROVED, activate.who(), activate.when());
      if (refusal != null) {
        return new Declined(refusal);
      }
    }
    CatalogApplied applied = activate(activate, true);
    if (applied instanceof CatalogApplied.Activated && proposal != 0) {
      Decision decision =
          new Decision(Status.APPROVED, activate.who(), activate.when(), approved.comment());
      access = access.with(access.approvals().decided(proposal, decision));
    }
    return applied;
  }

  private long current() {
    return versions.isEmpty() ? 0 : versions.getLast().version();
  }

  /** Begins an empty audit log with the records of the stored catalog versions. */
  private void beginAudit() {
    if (access.audit().isEmpty()) {
      for (CatalogVersion version : versions) {
        access = access.with(version.audit(access.nextNumber()));
      }
    }
  }

  private CatalogApplied keep(PutBlobs put) {
    for (byte[] bytes : put.blobs()) {
      if (waitingBytes + bytes.length > WAITING_BYTES_MAX) {
        dropWaiting();
      }
      String hash = Sha256.hex(bytes);
      if (blobs.putIfAbsent(hash, bytes) == null) {
        waiting.add(hash);
        waitingBytes += bytes.length;
      }
    }
    return new Stored();
  }

  /**
   * Creates a version.
   *
   * @param permitted whether it may change items, and not only the {@link ItemNotes}
   */
  private CatalogApplied activate(Activate activate, boolean permitted) {
    long current = current();
    if (activate.parent() != current || activate.version() != current + 1) {
      return new Superseded();
    }
    byte[] root = blobs.get(activate.root());
    if (root == null) {
      return new BlobsMissing(List.of(activate.root()));
    }
    Manifest next = Manifest.decode(root);
    if (!permitted && !next.chunks().equals(manifest.chunks())) {
      return new Superseded();
    }
    List<String> parts = parts(activate.root(), next);
    List<String> missing = parts.stream().filter(hash -> !blobs.containsKey(hash)).toList();
    if (!missing.isEmpty()) {
      return new BlobsMissing(missing);
    }
    CatalogVersion version;
    // The flag is false if the node that wrote the entry did not know the others' releases yet.
    if (activate.audited() || !access.audit().isEmpty()) {
      beginAudit();
      version = CatalogVersion.chained(activate, access.lastHash());
      access = access.with(version.audit(access.nextNumber()));
    } else {
      String previous = versions.isEmpty() ? "" : versions.getLast().hash();
      version = CatalogVersion.chained(activate, previous);
    }
    versions.add(version);
    manifest = next;
    uses.add(parts);
    waiting.removeIf(uses::has);
    dropWaiting();
    while (versions.size() > Math.max(1, activate.versionsKept())) {
      String oldest = versions.removeFirst().root();
      Manifest removed = Manifest.decode(Objects.requireNonNull(blobs.get(oldest)));
      uses.remove(parts(oldest, removed)).forEach(blobs::remove);
    }
    return new Activated(version);
  }

  private static List<String> parts(String root, Manifest manifest) {
    Stream<String> chunks =
        manifest.chunks().stream()
            .flatMap(chunk -> Stream.concat(Stream.of(chunk.hash()), chunk.parts().stream()));
    return Stream.concat(Stream.of(root, manifest.notes()), chunks)
        .filter(hash -> !hash.isEmpty())
        .distinct()
        .toList();
  }

  private void dropWaiting() {
    waiting.forEach(blobs::remove);
    waiting.clear();
    waitingBytes = 0;
  }
}
