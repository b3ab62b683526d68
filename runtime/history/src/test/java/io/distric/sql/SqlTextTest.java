package io.distric.sql;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SqlTextTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      value = {
        "BEGIN; Update t set a = 1;; commit;                          | begin,update,commit",
        "select ';commit', \";commit\", 'it''s;commit'                | select",
        "select E'\\';commit'; end                                    | select,end",
        "select date'\\'; commit                                      | select,commit",
        "/* a /* ; */ commit; */ delete from t -- ; commit            | delete",
        "do $x$ begin commit; $$ ; end $x$; select a$b$, $1           | do,select",
        "with d as (delete from t returning *) select * from d        | select",
        "with a as (select 1), b as (select 2) insert into t table a  | insert",
        "(select 1) union (select 2)                                  | select",
        "set local a = 1; set a = 1                                   | set local,set",
        "select 'open; commit                                         | select",
      })
  void shouldFindTheVerbOfEachStatement(String sql, String verbs) {
    // then
    assertEquals(verbs, String.join(",", SqlText.of(sql).verbs()));
  }
}
