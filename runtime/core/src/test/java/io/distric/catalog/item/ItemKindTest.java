package io.distric.catalog.item;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.dsl.ast.DeclarationKind;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ItemKindTest {

  @Test
  void shouldStoreEachKindOfDeclarationExceptTests() {
    // given
    Set<DeclarationKind> missing = EnumSet.allOf(DeclarationKind.class);

    // when
    Stream.of(ItemKind.values()).forEach(kind -> kind.declaration().ifPresent(missing::remove));

    // then
    assertEquals(Set.of(DeclarationKind.TEST), missing, "append a constant to ItemKind");
  }
}
