package io.distric.config;

import java.time.Duration;

/**
 * The catalog of rules and workflows. Section {@code catalog}.
 *
 * @param dir folder with rules and workflows, whose changes are applied automatically; empty: none
 * @param dirAcceptsEffects whether changes of the folder are applied, with a warning, although they
 *     strand, lose or double running work. {@code distric dev} sets it
 * @param debounce file changes within this time are applied together
 * @param versionsKept number of catalog versions that are stored for a rollback
 * @param sourceBytesMax maximum size of all rules and workflows together
 * @param uploadBytesMax maximum memory for the bodies of all catalog requests in progress; further
 *     requests get status 429. A body needs three times its size, so that a body larger than a
 *     third of this limit gets 413
 * @param rescanInterval interval at which the whole folder is read, to find changes that the
 *     operating system has not reported
 * @param blobBytes approximate size of the blocks in which the catalog is stored. Smaller blocks
 *     make small changes faster and large changes slower
 * @param entryBytesMax maximum size of a log entry with blocks of the catalog
 * @param writesQueuedMax maximum number of catalog changes that wait while another one is applied;
 *     further ones get status 429
 * @param writeTimeout maximum time to wait until a catalog change is applied; if it passes, the
 *     client gets a response with {@code "outcome": "unknown"}
 * @param mvel whether rules can contain MVEL code, {@code mvel("…")}. Allow this only if all
 *     authors are trusted. All coordinators need the same value
 * @param auditRetention how long the audit log keeps each record. The newest 20 000 records, and
 *     many changes of the catalog and of keys, stay longer. All coordinators need the same value
 */
public record CatalogConfig(
    @Default("") String dir,
    @Default("false") boolean dirAcceptsEffects,
    @Default("100ms") Duration debounce,
    @Default("100") int versionsKept,
    @Default("128Mi") long sourceBytesMax,
    @Default(HeapBudget.CATALOG_UPLOADS) MemorySize uploadBytesMax,
    @Default("2s") Duration rescanInterval,
    @Default("64Ki") int blobBytes,
    @Default("512Ki") int entryBytesMax,
    @Default("16") int writesQueuedMax,
    @Default("60s") Duration writeTimeout,
    @Default("false") boolean mvel,
    @Default("400d") Duration auditRetention) {

  /**
   * Memory for each byte of a body. The body exists as received parts, as one array and as text.
   */
  public static final int UPLOAD_FACTOR = 3;

  public CatalogConfig {
    new Constraints()
        .positive("debounce", debounce)
        .positive("rescanInterval", rescanInterval)
        .positive("versionsKept", versionsKept)
        .positive("sourceBytesMax", sourceBytesMax)
        .require(
            uploadBytesMax.share() || uploadBytesMax.nodeBytes() / UPLOAD_FACTOR >= sourceBytesMax,
            "uploadBytesMax",
            "must be at least three times catalog.sourceBytesMax")
        .within("blobBytes", blobBytes, 1 << 10, 1 << 20)
        .within("entryBytesMax", entryBytesMax, 4 << 10, 4 << 20)
        .require(
            blobBytes <= entryBytesMax / 2,
            "blobBytes",
            "must be at most half of catalog.entryBytesMax")
        .positive("writesQueuedMax", writesQueuedMax)
        .positive("writeTimeout", writeTimeout)
        .positive("auditRetention", auditRetention)
        .verify();
  }

  /** Returns the maximum size of the body of a catalog request. */
  public long bodyBytesMax() {
    return Math.min(sourceBytesMax, uploadBytesMax.bytes() / UPLOAD_FACTOR);
  }
}
