package io.distric.client.json;

import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.List;

/**
 * The members of a record class. Finding them costs much more than calling them.
 *
 * @param components each keeps its accessor
 */
record RecordShape(List<RecordComponent> components, Constructor<?> constructor) {
  private static final ClassValue<RecordShape> SHAPES =
      new ClassValue<>() {
        @Override
        protected RecordShape computeValue(Class<?> type) {
          return find(type);
        }
      };

  static RecordShape of(Class<?> type) {
    return SHAPES.get(type);
  }

  private static RecordShape find(Class<?> type) {
    List<RecordComponent> components = List.of(type.getRecordComponents());
    components.forEach(component -> component.getAccessor().trySetAccessible());
    Class<?>[] types = components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new);
    try {
      Constructor<?> constructor = type.getDeclaredConstructor(types);
      var unused = constructor.trySetAccessible();
      return new RecordShape(components, constructor);
    } catch (NoSuchMethodException e) {
      throw new IllegalArgumentException("cannot find the constructor of " + type.getName(), e);
    }
  }
}
