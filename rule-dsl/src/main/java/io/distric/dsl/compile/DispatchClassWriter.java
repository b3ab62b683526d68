package io.distric.dsl.compile;

import static io.distric.dsl.compile.ClassDescriptors.INT;
import static io.distric.dsl.compile.ClassDescriptors.VALUE;

import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.SwitchCase;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Generates a class that evaluates many conditions and expressions. Each has a number, by which the
 * methods {@code test} and {@code value} of the class select it.
 *
 * <p>Classes and their methods have a limited size. So a full class is followed by another one,
 * which passes the lower numbers on to it.
 */
final class DispatchClassWriter {

  /** HotSpot would not compile a switch with many more cases. */
  private static final int CASES_MAX = 800;

  private final ClassDesc context;
  private final List<Part> parts = new ArrayList<>(1);
  private boolean staysInClass;

  /** One class. */
  private record Part(HiddenClassWriter code, Cases tests, Cases values) {}

  /**
   * The methods of a class that have one result type.
   *
   * @param first the number of the first method
   */
  private record Cases(MethodTypeDesc type, int first, List<String> methods) {

    int end() {
      return first + methods.size();
    }

    int add(HiddenClassWriter code, NameWriter names, Consumer<ExpressionWriter> body) {
      methods.add(code.method(type, names, body));
      return end() - 1;
    }
  }

  /** Starts a class whose code reads names from a context of this type. */
  DispatchClassWriter(ClassDesc context) {
    this.context = context;
    beginClass(0, 0);
  }

  /** Adds a condition and returns its number. */
  int test(NameWriter names, Consumer<ExpressionWriter> body) {
    Part part = withRoom();
    return part.tests.add(part.code, names, body);
  }

  /** Adds an expression and returns its number. */
  int value(NameWriter names, Consumer<ExpressionWriter> body) {
    Part part = withRoom();
    return part.values.add(part.code, names, body);
  }

  /** Adds conditions and expressions that call each other by their {@link #method}. */
  <R> R inOneClass(Supplier<R> adding) {
    var _ = withRoom();
    staysInClass = true;
    R result = adding.get();
    staysInClass = false;
    return result;
  }

  /** The name of the method that computes an expression of the current class. */
  String method(int expression) {
    Cases values = parts.getLast().values;
    return values.methods.get(expression - values.first);
  }

  boolean isEmpty() {
    return parts.getLast().tests.end() == 0 && parts.getLast().values.end() == 0;
  }

  /** Loads the code, and returns an object that implements {@code type} with it. */
  <T> T define(Class<T> type) {
    T defined = define(parts.getFirst(), type, null);
    for (Part part : parts.subList(1, parts.size())) {
      defined = define(part, type, defined);
    }
    return defined;
  }

  private Part withRoom() {
    Part last = parts.getLast();
    if (!staysInClass && last.tests.methods.size() + last.values.methods.size() >= CASES_MAX) {
      beginClass(last.tests.end(), last.values.end());
    }
    return parts.getLast();
  }

  private void beginClass(int firstTest, int firstValue) {
    HiddenClassWriter code = new HiddenClassWriter(context);
    parts.add(
        new Part(
            code,
            new Cases(code.type(ConstantDescs.CD_boolean), firstTest, new ArrayList<>()),
            new Cases(code.type(VALUE), firstValue, new ArrayList<>())));
  }

  private static <T> T define(Part part, Class<T> type, @Nullable T earlier) {
    Dispatch dispatch = new Dispatch(part.code, ClassDescriptors.of(type), earlier);
    Class<?> generated =
        part.code.define(
            builder -> {
              builder.withInterfaceSymbols(dispatch.implemented);
              withConstructor(builder);
              dispatch.write(builder, "test", part.tests);
              dispatch.write(builder, "value", part.values);
            });
    try {
      return type.cast(
          MethodHandles.lookup()
              .findConstructor(generated, MethodType.methodType(void.class))
              .invoke());
    } catch (Throwable e) {
      throw new IllegalStateException(
          "internal error: a generated class has no default constructor", e);
    }
  }

  private static void withConstructor(ClassBuilder builder) {
    builder.withMethodBody(
        ConstantDescs.INIT_NAME,
        ConstantDescs.MTD_void,
        0,
        code ->
            code.aload(0)
                .invokespecial(
                    ConstantDescs.CD_Object, ConstantDescs.INIT_NAME, ConstantDescs.MTD_void)
                .return_());
  }

  /**
   * Generates the methods that call another one by its number.
   *
   * @param earlier has the lower numbers; null in the first class
   */
  private record Dispatch(HiddenClassWriter code, ClassDesc implemented, @Nullable Object earlier) {

    void write(ClassBuilder builder, String name, Cases cases) {
      MethodTypeDesc type = cases.type.insertParameterTypes(0, INT);
      builder.withMethodBody(
          name,
          type,
          ClassFile.ACC_PUBLIC,
          body -> {
            choose(body, cases);
            passOn(body, name, type);
          });
    }

    private void choose(CodeBuilder body, Cases cases) {
      var none = body.newLabel();
      List<SwitchCase> all = new ArrayList<>();
      for (int number = cases.first; number < cases.end(); number++) {
        all.add(SwitchCase.of(number, body.newLabel()));
      }
      if (!all.isEmpty()) {
        body.iload(1).tableswitch(none, all);
      }
      for (SwitchCase one : all) {
        body.labelBinding(one.target())
            .aload(2)
            .invokestatic(code.self(), cases.methods.get(one.caseValue() - cases.first), cases.type)
            .return_(TypeKind.from(cases.type.returnType()));
      }
      body.labelBinding(none);
    }

    private void passOn(CodeBuilder body, String name, MethodTypeDesc type) {
      if (earlier == null) {
        // Callers only use numbers that this class writer has returned.
        body.aconst_null().athrow();
        return;
      }
      code.constant(body, earlier, implemented);
      body.iload(1)
          .aload(2)
          .invokeinterface(implemented, name, type)
          .return_(TypeKind.from(type.returnType()));
    }
  }
}
