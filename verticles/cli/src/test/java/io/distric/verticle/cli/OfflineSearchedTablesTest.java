package io.distric.verticle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Uses tables by prefix, network and range without a node. */
final class OfflineSearchedTablesTest {

  private static final String RULE = "\nrule r { when t[v].n == 2  emit \"e\" }\n";

  private final Console console = new Console();
  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "k by prefix|k,n~0,1~007,2~0071,3|\"0072\"|\"00712\"",
        "k by prefix|k,n~4,1~41,2|4199|4299",
        "k by network|k,n~10.0.0.0/8,1~10.1.0.0/16,2|\"::ffff:10.1.2.3\"|\"10.2.0.0\"",
        "k by network|k,n~2001:DB8::/32,2|\"2001:db8:0::1\"|\"2001:db8::/32\"",
        "a, b by range|a,b,n~-5,9.5,2~10,20,1|-5|9.6",
        "a, b by range|a,b,n~4111000000000000,4111999999999999,2|\"4111999999999999\"|4112e12",
        "a, b by range|a,b,n~10.0.0.9,10.0.1.7,2|\"10.0.0.200\"|\"10.0.0.8\""
      })
  void shouldFindRowsOfTheCatalogAndOfTheOptionRows(String key, String rows, String in, String out)
      throws IOException {
    String csv = write("t.csv", rows);
    String messages = write("m", "{\"v\":" + in + "}~{\"v\":" + out + "}~{}");
    String fixed = write("a.distric", "table t from \"t.csv\" key " + key + RULE);
    String live = write("b.distric", "table t key " + key + " live" + RULE);

    for (List<String> words :
        List.of(
            List.of("eval", "-f", fixed, "-m", messages),
            List.of("eval", "-f", live, "-m", messages, "--rows", "t", csv))) {
      Console own = new Console();
      assertEquals(0, own.run(words), own::err);
      assertEquals(
          List.of("1  -  r", "2  -", "3  -"), own.out().lines().map(String::strip).toList());
      assertFalse(own.err().contains("warning"), own::err);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "k by prefix|k,n~41*,1|the prefix '41*' ends with '*'",
        "k by network|k,n~10.0.0/8,1|'10.0.0/8' is not a network",
        "k by network|k,n~10.0.0.1/8,1|write 10.0.0.0/8",
        "k by network|k,n~2001:db8::1/32,1|write 2001:db8::/32",
        "k by network|k,n~10.0.0.1,1~10.0.0.1/32,2|are the same network",
        "a, b by range|a,b,n~1,10,1~10,20,2|overlap",
        "a, b by range|a,b,n~10,9,1|ends before it begins",
        "a, b by range|a,b,n~1,10.0.0.1,1|ends of different kinds",
        "a, b by range|a,b,n~4.1E+15,4.2E+15,1|cannot be the end of a range"
      })
  void shouldRefuseBadKeysInTheCatalogAndInTheOptionRows(String key, String rows, String error)
      throws IOException {
    String csv = write("t.csv", rows);
    String messages = write("m", "{}");
    String fixed = write("a.distric", "table t from \"t.csv\" key " + key + RULE);
    String live = write("b.distric", "table t key " + key + " live" + RULE);

    assertRefused(error, "check", "-f", fixed);
    assertRefused(error, "eval", "-f", live, "-m", messages, "--rows", "t", csv);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "table t key k by suffix live|write by prefix, by network or by range",
        "table t key k by range live|needs two key columns",
        "table t key a, b by prefix live|needs one key column",
        "table t key a, b by range live~rule r { when t[[x, y]] is present  stop }|by a list",
        "table t key k by prefix rows []~rule r { when mvel(\"t.x == 1\")  stop }|in mvel",
        "table t key k by network live~test \"t\" { rows t [{k: 1}] given {} }|not a network"
      })
  void shouldRefuseWhatCannotFindARow(String rules, String error) throws IOException {
    assertRefused(error, "check", "--mvel", "-f", write("a.distric", rules));
  }

  @Test
  void shouldKeepApartTablesWithTheSameRowsAndReadConstantKeys() throws IOException {
    String rules =
        """
        table plain key k rows [{k: "41", n: 1}]
        table by key k by prefix rows [{k: "41", n: 1}]
        table live_rows key k by prefix live
        const first = by["4199"].n
        macro row(table_, value) = table_[value]
        rule exact { when plain[v].n == 1  emit "e" }
        rule longest { when row(by, v).n == 1 and by[4177].n == first  emit "e" }
        rule fixed { when live_rows["4199"].n == 5 and live_rows[418].n == 5  emit "e" }
        test "prefixes" {
          rows live_rows [{k: 41, n: 5}]
          given {v: "4111"}
          expect match longest
          expect match fixed
          expect no match exact
        }
        """;

    assertEquals(0, console.run(List.of("test", "-f", write("a.distric", rules))), this::printed);
  }

  @Test
  void shouldSearchALargeTable() throws IOException {
    write(
        "t.csv",
        IntStream.range(0, 12_000)
            .mapToObj(i -> (i * 10) + "," + (i * 10 + 8) + "," + (i == 7000 ? 2 : 1))
            .collect(Collectors.joining("~", "a,b,n~", "")));
    String rules = write("a.distric", "table t from \"t.csv\" key a, b by range" + RULE);

    console.run(List.of("eval", "-f", rules, "-m", write("m", "{\"v\":70008}~{\"v\":70009}")));

    assertEquals(List.of("1  -  r", "2  -"), console.out().lines().map(String::strip).toList());
  }

  @Test
  void shouldExplainAndReplayWithTheRowThatCoversTheValue() throws IOException {
    String csv = write("t.csv", "k,n~41,2");
    String message = write("m", "{\"v\":\"4111\"}");
    String exact = write("a.distric", "table t key k live" + RULE);
    String prefix = write("b.distric", "table t key k by prefix live" + RULE);

    console.run(List.of("explain", "-f", prefix, "-m", message, "--rows", "t", csv));
    assertTrue(console.out().contains("t[v] is {\"k\":\"41\",\"n\":2}"), this::printed);

    console.run(
        List.of(
            "replay",
            "-f",
            prefix,
            "--against",
            exact,
            "-m",
            message,
            "--rows",
            "t",
            csv,
            "-o",
            "json"));
    assertTrue(console.out().contains("\"changed\":1"), this::printed);
  }

  private static void assertRefused(String error, String... words) {
    Console own = new Console();
    assertNotEquals(0, own.run(List.of(words)));
    assertTrue((own.out() + own.err()).contains(error), () -> own.out() + own.err());
  }

  private String printed() {
    return console.out() + console.err();
  }

  private String write(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text.replace('~', '\n')).toString();
  }
}
