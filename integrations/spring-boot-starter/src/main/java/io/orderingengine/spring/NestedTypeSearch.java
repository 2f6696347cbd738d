package io.orderingengine.spring;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import org.springframework.core.ResolvableType;

/**
 * Searches recursively for a class within a type. Follows type arguments and array elements, and
 * also the fields and superclasses of non-JDK classes.
 */
final class NestedTypeSearch {
  private final Predicate<Class<?>> predicate;
  private final Set<Type> seen = new HashSet<>();

  private NestedTypeSearch(Predicate<Class<?>> predicate) {
    this.predicate = predicate;
  }

  static boolean anyMatch(ResolvableType type, Predicate<Class<?>> predicate) {
    return new NestedTypeSearch(predicate).search(type);
  }

  private boolean search(ResolvableType type) {
    Class<?> raw = type.resolve();
    if (raw == null || !seen.add(type.getType())) {
      return false;
    }
    if (predicate.test(raw)
        || search(type.getComponentType())
        || Arrays.stream(type.getGenerics()).anyMatch(this::search)) {
      return true;
    }
    if (raw.getName().startsWith("java.")) {
      return false;
    }
    for (Field field : raw.getDeclaredFields()) {
      if (!Modifier.isStatic(field.getModifiers()) && search(ResolvableType.forField(field))) {
        return true;
      }
    }
    return search(type.getSuperType());
  }
}
