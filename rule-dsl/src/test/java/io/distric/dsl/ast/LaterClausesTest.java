package io.distric.dsl.ast;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.ast.Test.Expectation.Ended;
import io.distric.dsl.expand.Expansion;
import io.distric.dsl.print.FileFormat;
import io.distric.dsl.source.Span;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** No copy of a declaration loses a clause. Other modules can copy only with these methods. */
final class LaterClausesTest {

  /** Has each slot of each carrier once. */
  private static final String EXAMPLE =
      """
      macro large(n) = n > 100

      schema order match large(amount) subject customer { customer: string, amount: int }

      message paid { id: string }

      decision fee from "fee.dmn" {
        engine "standard"
        content "<definitions xmlns='https://www.omg.org/spec/DMN/20191111/MODEL/'><decision name='fee'>\
      <literalExpression><text>1</text></literalExpression></decision></definitions>"
      }

      workflow ship {
        defaults { strict_values: true }
        allow { read: ["support"] }
        task pack: core.echo { box: 1 }
        output { done: true }
        state { box: pack.result.box }
      }

      workflow ask {
        key input.id with { once: 1d, other_input: "fail", on_running: "skip" }
        repeat asks: until asks.round == 2 with { max: 2 } {
          wait ok: approval("ok") with { roles: ["finance"], show: { box: 1 } }
          reply { box: 1 }
        }
        foreach each: box in [1] with { keep_going: 2 } { task pack: core.noop }
      }

      test "ships" {
        given { customer: "c", amount: 200 }
        given { customer: "d", amount: 200 } with { id: "m-1", together: true }
        given signal ask.ok with { step: "ok" }
        expect workflow ship completed with { output: { done: true }, state: { box: 1 } }
      }
      """;

  private static final Pattern KEY = Pattern.compile("\0\\w+");

  private final Model model = AllFormats.read(FileFormat.DSL, EXAMPLE);
  private final Workflow workflow = model.workflows().getFirst();
  private final Schema schema = model.schemas().getFirst();
  private final Ended ended = (Ended) model.tests().getFirst().expectations().getFirst();

  @Test
  void shouldHaveEachClauseInTheExample() throws ReflectiveOperationException {
    // given
    List<String> declared = new ArrayList<>();
    for (Field field : LaterClauses.class.getDeclaredFields()) {
      if (field.getType() == LaterClauses.Carrier.class) {
        ((LaterClauses.Carrier<?>) field.get(null)).slots().forEach(it -> declared.add(it.key()));
      }
    }

    // then
    assertEquals(declared.stream().sorted().toList(), keys(model), "add the clause to EXAMPLE");
  }

  @Test
  void shouldKeepTheClausesInEachCopyingMethod() throws ReflectiveOperationException {
    // given
    List<String> called = new ArrayList<>();
    List<String> losing = new ArrayList<>();

    // when
    for (Record record : recordsWithClauses(model)) {
      for (Method method : methodsReturning(record, record.getClass())) {
        String name = record.getClass().getSimpleName() + "." + method.getName();
        called.add(name);
        if (!keepsClauses(record, method)) {
          losing.add(name);
        }
      }
    }

    // then
    assertEquals(List.of(), losing);
    assertTrue(
        called.containsAll(
            List.of("Workflow.withConstants", "Schema.withMatch", "Ended.withExpectedState")),
        called::toString);
  }

  @Test
  void shouldEqualACopyOfItsComponents() throws ReflectiveOperationException {
    for (Record record : recordsWithClauses(model)) {
      // given
      RecordComponent[] components = record.getClass().getRecordComponents();
      Class<?>[] types = new Class<?>[components.length];
      Object[] values = new Object[components.length];
      for (int i = 0; i < components.length; i++) {
        types[i] = components[i].getType();
        values[i] = components[i].getAccessor().invoke(record);
      }

      // when
      Record copy = record.getClass().getConstructor(types).newInstance(values);

      // then
      assertEquals(record, copy);
    }
  }

  @Test
  void shouldNotPassAClauseToAnotherKindOfRecord() {
    // when
    Step.Answer answer = new Step.Answer(List.of(), Optional.empty(), List.of(), schema.fields());

    // then
    assertEquals(List.of(), keys(answer));
  }

  @Test
  void shouldKeepTheClausesWhenMacrosAreExpanded() {
    // when
    Model expanded = Expansion.of(model);

    // then
    assertNotEquals(schema.match(), expanded.schemas().getFirst().match());
    assertEquals(keys(model), keys(expanded));
  }

  @ParameterizedTest
  @EnumSource(FileFormat.class)
  void shouldKeepTheClausesInEachFormat(FileFormat format) {
    // when
    String printed = format.print(model);

    // then
    assertEquals(keys(model), keys(AllFormats.read(format, printed)));
  }

  @Test
  void shouldListOnlyOrdinaryElements() {
    assertEquals(List.of("strict_values"), names(workflow.taskDefaults().more()));
    assertEquals(List.of("done"), names(ended.expectedOutput()));
    assertEquals(
        List.of("customer", "amount"), schema.fields().stream().map(Schema.Field::name).toList());
  }

  @Test
  @SuppressWarnings("deprecation") // Released programs can use the constant.
  void shouldShowTheClausesInTheComponentsThatProgramsCopy() {
    assertEquals(
        List.of("strict_values", "\0state", "\0readers"), names(workflow.defaults().more()));
    assertEquals(List.of("done", "\0state"), names(ended.output()));
    assertEquals("\0state", Ended.STATE);
  }

  @Test
  void shouldKeepTheOtherClausesAndTheirOrderWhenOneChanges() {
    // given
    List<Expr.Entry> stored = workflow.defaults().more();
    Optional<Expr.MapOf> state = LaterClauses.WORKFLOW.find(stored, LaterClauses.STATE);

    // when
    List<Expr.Entry> without =
        LaterClauses.WORKFLOW.with(stored, LaterClauses.STATE, Optional.empty());

    // then
    assertEquals(List.of("strict_values", "\0readers"), names(without));
    assertEquals(stored, LaterClauses.WORKFLOW.with(without, LaterClauses.STATE, state));
  }

  @Test
  void shouldLeaveNothingOfARemovedClause() {
    assertEquals(List.of(), keys(workflow.withState(List.of(), Optional.empty())));
    assertEquals(List.of(), keys(schema.withSubject(Optional.empty())));
    assertEquals(List.of(), keys(ended.withExpectedState(List.of(), Span.NONE)));
  }

  @Test
  void shouldTellAnEmptyListOfReadersFromAMissingOne() {
    // when
    Workflow closed = workflow.withState(workflow.state(), Optional.of(List.of()));

    // then
    assertEquals(Optional.of(List.of()), closed.readers());
  }

  @Test
  void shouldRefuseAClauseThatTheCarrierWouldDrop() {
    assertThrows(
        IllegalArgumentException.class,
        () -> LaterClauses.ENDED.with(List.of(), LaterClauses.READERS, workflow.readers()));
  }

  /** The text of a record shows its stored components, also if an accessor hides a part. */
  private static List<String> keys(Object part) {
    return KEY.matcher(part.toString()).results().map(MatchResult::group).sorted().toList();
  }

  private static List<String> names(List<Expr.Entry> entries) {
    return entries.stream().map(Expr.Entry::key).toList();
  }

  private static List<Record> recordsWithClauses(Object part) throws ReflectiveOperationException {
    List<Record> found = new ArrayList<>();
    List<Object> inner = new ArrayList<>();
    if (part instanceof List<?> list) {
      inner.addAll(list);
    } else if (part instanceof Optional<?> optional) {
      optional.ifPresent(inner::add);
    } else if (part instanceof Record record && !keys(record).isEmpty()) {
      found.add(record);
      for (RecordComponent component : record.getClass().getRecordComponents()) {
        inner.add(component.getAccessor().invoke(record));
      }
    }
    for (Object each : inner) {
      found.addAll(recordsWithClauses(each));
    }
    return found;
  }

  private static List<Method> methodsReturning(Record record, Type type) {
    return Stream.of(record.getClass().getMethods())
        .filter(it -> !Modifier.isStatic(it.getModifiers()))
        .filter(it -> it.getGenericReturnType().equals(type))
        .toList();
  }

  /**
   * Calls a method with the values that the record already has. Several values can have the type of
   * a parameter, so one combination must keep the clauses.
   */
  private static boolean keepsClauses(Record record, Method method, Object... chosen)
      throws ReflectiveOperationException {
    if (chosen.length == method.getParameterCount()) {
      return keys(method.invoke(record, chosen)).equals(keys(record));
    }
    for (Object value : values(record, method.getGenericParameterTypes()[chosen.length])) {
      if (keepsClauses(
          record, method, Stream.concat(Stream.of(chosen), Stream.of(value)).toArray())) {
        return true;
      }
    }
    return false;
  }

  /** Returns the values of a type that a record has, also those in an optional. */
  private static List<Object> values(Record record, Type type) throws ReflectiveOperationException {
    List<Object> values = new ArrayList<>();
    for (Method getter : methodsReturning(record, type)) {
      if (getter.getParameterCount() == 0) {
        values.add(getter.invoke(record));
      }
    }
    for (RecordComponent component : record.getClass().getRecordComponents()) {
      if (component.getAccessor().invoke(record) instanceof Optional<?> optional) {
        optional.filter(it -> it.getClass().equals(type)).ifPresent(values::add);
      }
    }
    return values;
  }
}
