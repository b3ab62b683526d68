package io.distric.task.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.task.api.TaskSignature.Parameter;
import io.distric.task.api.TaskSignature.Shape;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TaskSignatureTest {

  @Test
  void shouldAddParametersInOrderAndLeaveTheOriginalUnchanged() {
    // given
    TaskSignature empty = TaskSignature.of("Computes the tax.");

    // when
    TaskSignature tax =
        empty.required("amount", Shape.NUMBER).acceptingOthers().optional("country", Shape.TEXT);

    // then
    List<Parameter> parameters =
        List.of(
            new Parameter("amount", Shape.NUMBER, true),
            new Parameter("country", Shape.TEXT, false));
    assertEquals(new TaskSignature("Computes the tax.", parameters, true), tax);
    assertEquals(new TaskSignature("Computes the tax.", List.of(), false), empty);
  }
}
