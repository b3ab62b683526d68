package io.distric.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The records of the audit log that have left the newest ones. */
final class AuditPageTest {

  private static final long RETENTION = Duration.ofDays(400).toMillis();
  private static final int FULL = AccessState.AUDIT_MAX + AuditPage.RECORDS;
  private static final AuditDetails REASON = new AuditDetails("5a17", "asked by Ann");

  @Test
  void shouldKeepAllRecordsOfAFullLogWithTheirDetails() {
    // when
    AccessState log = paged().recorded(RETENTION - 1, "ann", "done: pause", "");

    // then
    assertEquals(1, log.archive().pages().size());
    assertEquals(
        LongStream.rangeClosed(1, FULL + 1).boxed().toList(),
        log.auditAfter(0, false).map(AuditRecord::number).toList());
    assertEquals(List.of(record(2)), log.auditAfter(1, false).limit(1).toList());
    List<AuditRecord> all = log.auditAfter(0, true).toList();
    for (int before : List.of(1, 2, 999, 1000, 1001, 1002, all.size() + 1)) {
      assertEquals(all.subList(0, before - 1).reversed(), log.auditBefore(before).toList());
    }
  }

  @Test
  void shouldKeepOnlyTheChangesOfAnExpiredPage() {
    // when
    AccessState log = paged().recorded(RETENTION, "ann", "done: pause", "");

    // then
    assertEquals(
        List.of(1L, AuditPage.RECORDS + 1L),
        log.auditWithArchive().limit(2).map(AuditRecord::number).toList());
  }

  @Test
  void shouldEraseDetailsInAPage() {
    // when
    AccessState log = paged().with(new TokenChange.EraseDetails(List.of(1000L)));

    // then
    assertEquals(
        List.of(REASON, AuditDetails.NONE, REASON),
        log.auditAfter(998, true).limit(3).map(AuditRecord::details).toList());
  }

  @Test
  void shouldDropTheOldestPageAtTheLimitOfSize() {
    // given
    AuditPage page = paged().archive().pages().getFirst();
    int pagesMax = (int) (AuditArchive.PAGE_BYTES_MAX / page.bytes());
    AuditArchive full =
        AuditArchive.CLOSED.withPages(RETENTION, Collections.nCopies(pagesMax, page));

    // when
    AuditArchive after = full.with(page).retained(0, false);

    // then
    assertEquals(pagesMax, after.pages().size());
    assertTrue(after.used() > 0.99 && after.used() <= 1);
  }

  @Test
  void shouldDropOneExpiredPageAtATimeAndKeepTheNewestRecordsOfAKind() {
    // given
    int max = AuditArchive.OF_KIND_MAX;
    AuditPage expired = AuditPage.of(records(max + 2, max + 1001));
    AuditPage next = AuditPage.of(records(max + 1002, max + 2001));
    AuditArchive archive =
        new AuditArchive(true, records(1, max + 1), RETENTION, List.of(expired, next));

    // when
    AuditArchive after = archive.retained(RETENTION, true);

    // then: the first record is of another kind
    assertEquals(List.of(next), after.pages());
    assertEquals(record(1), after.records().getFirst());
    assertEquals(records(1002, max + 1001), after.records().stream().skip(1).toList());
  }

  private static List<AuditRecord> records(long first, long last) {
    return LongStream.rangeClosed(first, last).mapToObj(AuditPageTest::record).toList();
  }

  /** Returns a log whose first page has just been filled. */
  private static AccessState paged() {
    List<AuditRecord> records = new ArrayList<>();
    LongStream.range(1, FULL).forEach(number -> records.add(record(number)));
    AccessState empty = AccessState.EMPTY.with(new TokenChange.RetainAudit(RETENTION));
    return new AccessState(
            empty.tokens(),
            records,
            empty.approvals(),
            empty.logins(),
            empty.archive(),
            empty.namespaceList(),
            empty.revocations())
        .with(record(FULL));
  }

  private static AuditRecord record(long number) {
    long version = number == 1 ? 1 : 0;
    return new AuditRecord(
        number, version, "", 0, "ann", "done: pause", "", "h" + (number - 1), "h" + number, REASON);
  }
}
