package io.distric.catalog.log;

import io.distric.access.AccessState;
import io.distric.access.Approvals;
import io.distric.access.AuditRecord;
import io.distric.access.Logins;
import io.distric.access.Sha256;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A read-only copy of the replicated catalog state: versions, blobs and access keys. Immutable.
 *
 * @param versions stored versions in ascending order; the last one is active
 * @param blobs blobs by hash, including those that no version uses yet
 * @param manifest manifest of the active version; empty if there is none
 * @param access access keys, audit log and proposals
 */
public record CatalogView(
    List<CatalogVersion> versions,
    Map<String, byte[]> blobs,
    Manifest manifest,
    AccessState access) {

  static final CatalogView EMPTY =
      new CatalogView(List.of(), Map.of(), Manifest.EMPTY, AccessState.EMPTY);

  private static final int FORMAT = 1;

  /** With access keys and the audit log at the end. Older releases cannot read it. */
  private static final int FORMAT_WITH_ACCESS = 2;

  /**
   * With numbered sections after the audit log. A section is missing if its feature was never used.
   */
  private static final int FORMAT_WITH_SECTIONS = 3;

  /** Number of the section with the proposals. Its value has no meaning. */
  private static final int APPROVALS = 5;

  private static final int LOGINS = 6;

  private static final int NAMESPACES = 7;

  private static final int REVOCATIONS = 8;

  private static final int AUDIT_ARCHIVE = 119;

  /** Follows the archive, because its records can have details too. */
  private static final int AUDIT_DETAILS = 120;

  /** Follows the archive, of which it is a part. */
  private static final int AUDIT_PAGES = 121;

  private static final int END = 0;

  public CatalogView {
    versions = List.copyOf(versions);
    blobs = Collections.unmodifiableMap(new LinkedHashMap<>(blobs));
  }

  /** Returns the active version, or 0 if there is none. */
  public long current() {
    return versions.isEmpty() ? 0 : versions.getLast().version();
  }

  public Optional<CatalogVersion> version(long number) {
    return versions.stream().filter(version -> version.version() == number).findFirst();
  }

  byte[] blob(String hash) {
    byte[] bytes = blobs.get(hash);
    if (bytes == null) {
      throw new IllegalStateException(
          "stored catalog data is damaged: part " + hash + " is missing" + Blob.REPAIR);
    }
    return bytes;
  }

  public Manifest manifest(CatalogVersion version) {
    return Manifest.decode(blob(version.root()));
  }

  private static Manifest newest(List<CatalogVersion> versions, Map<String, byte[]> blobs)
      throws IOException {
    if (versions.isEmpty()) {
      return Manifest.EMPTY;
    }
    byte[] root = blobs.get(versions.getLast().root());
    if (root == null) {
      throw new IOException(
          "the snapshot of the catalog is damaged: the newest version has no list of items"
              + Blob.REPAIR);
    }
    return Manifest.decode(root);
  }

  void writeTo(OutputStream stream) throws IOException {
    DataOutputStream out = new DataOutputStream(stream);
    boolean approvals = !access.approvals().equals(Approvals.NONE);
    boolean logins = !access.logins().equals(Logins.NONE);
    boolean namespaces = access.namespaceList().isUsed();
    List<AuditRecord> detailed = access.unpagedWithDetails().toList();
    boolean revoked = !access.revocations().isEmpty();
    boolean sections =
        approvals
            || namespaces
            || logins
            || revoked
            || access.archive().open()
            || !detailed.isEmpty();
    int withAccess = sections ? FORMAT_WITH_SECTIONS : FORMAT_WITH_ACCESS;
    out.writeByte(access.isEmpty() ? FORMAT : withAccess);
    FieldCodec.writeAll(out, versions, CatalogView::write);
    FieldCodec.writeAll(out, blobs.values(), FieldCodec::write);
    if (!access.isEmpty()) {
      AccessCodec.write(out, access);
    }
    if (approvals) {
      out.writeInt(APPROVALS);
      ReviewCodec.write(out, access.approvals());
    }
    if (logins) {
      out.writeInt(LOGINS);
      LoginCodec.write(out, access.logins());
    }
    if (access.archive().open()) {
      out.writeInt(AUDIT_ARCHIVE);
      AccessCodec.write(out, access.archive());
    }
    if (!detailed.isEmpty()) {
      out.writeInt(AUDIT_DETAILS);
      AccessCodec.writeDetails(out, detailed);
    }
    if (access.archive().retentionMillis() > 0) {
      out.writeInt(AUDIT_PAGES);
      AccessCodec.writePages(out, access.archive());
    }
    if (namespaces) {
      out.writeInt(NAMESPACES);
      NamespaceCodec.write(out, access.namespaceList());
    }
    if (revoked) {
      out.writeInt(REVOCATIONS);
      AccessCodec.writeRevocations(out, access.revocations());
    }
    if (sections) {
      out.writeInt(END);
    }
    out.flush();
  }

  static CatalogView readFrom(InputStream stream) throws IOException {
    DataInputStream in = new DataInputStream(stream);
    int format = in.readByte();
    if (format < FORMAT || format > FORMAT_WITH_SECTIONS) {
      throw new IOException(
          ("the snapshot of the catalog has the unknown format %d; start the newer release that"
                  + " wrote it")
              .formatted(format));
    }
    List<CatalogVersion> versions = FieldCodec.readAll(in, CatalogView::read);
    Map<String, byte[]> blobs = new LinkedHashMap<>();
    FieldCodec.readAll(in, FieldCodec::readBytes)
        .forEach(blob -> blobs.put(Sha256.hex(blob), blob));
    AccessState access = format == FORMAT ? AccessState.EMPTY : AccessCodec.readState(in);
    if (format == FORMAT_WITH_SECTIONS) {
      access = readSections(in, access);
    }
    return new CatalogView(versions, blobs, newest(versions, blobs), access);
  }

  private static AccessState readSections(DataInputStream in, AccessState access)
      throws IOException {
    AccessState all = access;
    for (int section = in.readInt(); section != END; section = in.readInt()) {
      all =
          switch (section) {
            case APPROVALS -> all.with(ReviewCodec.readApprovals(in));
            case LOGINS -> all.with(LoginCodec.readLogins(in));
            case NAMESPACES -> all.with(NamespaceCodec.readList(in));
            case REVOCATIONS -> all.with(AccessCodec.readRevocations(in));
            case AUDIT_ARCHIVE -> all.with(AccessCodec.readArchive(in));
            case AUDIT_DETAILS -> all.withDetails(AccessCodec.readAllDetails(in));
            case AUDIT_PAGES -> all.with(AccessCodec.readPages(in, all.archive()));
            default ->
                throw new IOException(
                    ("the snapshot of the catalog has the unknown section %d; start the newer"
                            + " release that wrote it")
                        .formatted(section));
          };
    }
    return all;
  }

  private static void write(DataOutputStream out, CatalogVersion version) throws IOException {
    out.writeLong(version.version());
    FieldCodec.write(out, version.root());
    out.writeLong(version.when());
    FieldCodec.write(out, version.who());
    FieldCodec.write(out, version.what());
    FieldCodec.write(out, version.from());
    out.writeInt(version.rules());
    out.writeInt(version.workflows());
    FieldCodec.write(out, version.previous());
    FieldCodec.write(out, version.hash());
  }

  private static CatalogVersion read(DataInputStream in) throws IOException {
    return new CatalogVersion(
        in.readLong(),
        FieldCodec.read(in),
        in.readLong(),
        FieldCodec.read(in),
        FieldCodec.read(in),
        FieldCodec.read(in),
        in.readInt(),
        in.readInt(),
        FieldCodec.read(in),
        FieldCodec.read(in));
  }
}
