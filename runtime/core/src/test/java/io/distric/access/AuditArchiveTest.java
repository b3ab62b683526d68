package io.distric.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.access.AuditRecord.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AuditArchiveTest {

  @ParameterizedTest
  @CsvSource({
    "3, delete rule, CATALOG",
    "0, propose 1: 2 items, CATALOG",
    "0, proposal 1 by anna was rejected, CATALOG",
    "0, require approval of catalog changes, CATALOG",
    "0, create key 1 for client, KEYS",
    "0, revoke key 1 of client, KEYS",
    "0, requested: cancel instance create key 1, ACTION",
    "0, done: create webhook 1, ACTION"
  })
  void shouldTellTheKindsOfRecordsApart(long version, String what, Kind kind) {
    assertEquals(kind, record(1, version, what).kind());
  }

  @Test
  void shouldLetOnlyRecordsOfTheSameKindPushOutAChange() {
    // given
    AuditRecord key = record(1, 0, "create key 1");
    List<AuditRecord> full = new ArrayList<>(List.of(key));
    LongStream.rangeClosed(1, AuditArchive.OF_KIND_MAX)
        .forEach(version -> full.add(record(version + 1, version, "update rule")));
    AuditRecord newest = record(20_001, 20_000, "update rule");

    // when
    AuditArchive archive =
        new AuditArchive(true, full)
            .with(record(20_000, 0, "done: drain"), false)
            .with(newest, false);

    // then
    assertEquals(full.size(), archive.records().size());
    assertEquals(List.of(key, full.get(2)), archive.records().subList(0, 2));
    assertEquals(newest, archive.records().getLast());
  }

  private static AuditRecord record(long number, long version, String what) {
    return new AuditRecord(number, version, "", 0, "anna", what, "", "", "");
  }
}
