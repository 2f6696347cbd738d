package io.orderingengine.spring;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.OrderId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Position;
import io.orderingengine.value.Rejection;
import java.io.IOException;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.util.ClassUtils;

/**
 * Creates a sample instance of every record of the public API. The projects in e2e/applications
 * also use this class.
 */
public final class SampleRecords {
  private static final Instant TIME = Instant.parse("2026-03-01T10:00:00.123456Z");
  private static final String ROOT = "io/orderingengine/";

  /** The packages that contain no API records to sample. */
  private static final Set<String> EXCLUDED_PACKAGES =
      Set.of("jackson", "internal", "monitoring", "spi", "spring", "testing");

  /**
   * The record types for which no sample is created, because their components can have any type.
   */
  private static final List<Class<?>> EXCLUDED_RECORDS =
      List.of(Outcome.Accepted.class, Outcome.Rejected.class);

  /** A record with additional component types that a future API record might use. */
  public record Unusual(
      LocalDate day,
      ZoneId zone,
      List<Money> amounts,
      @Nullable Duration delay,
      @Nullable Position position,
      Optional<OrderId> orderId) {}

  private SampleRecords() {}

  public static Stream<Class<?>> records() throws IOException {
    List<Class<?>> records = new ArrayList<>(List.of(Unusual.class));
    for (Resource file :
        new PathMatchingResourcePatternResolver()
            .getResources("classpath*:" + ROOT + "*/*.class")) {
      String path = file.getURL().getPath();
      String name = path.substring(path.lastIndexOf(ROOT), path.length() - ".class".length());
      if (EXCLUDED_PACKAGES.contains(Path.of(name).getName(2).toString())) {
        continue;
      }
      Class<?> type = ClassUtils.resolveClassName(name.replace('/', '.'), null);
      if (type.isRecord()
          && Modifier.isPublic(type.getModifiers())
          && !EXCLUDED_RECORDS.contains(type)) {
        records.add(type);
      }
    }
    return records.stream();
  }

  /** Returns the records, and every other data type that a call of the engine can return. */
  public static Set<Class<?>> recordsAndResults() throws IOException {
    Set<Class<?>> types = new LinkedHashSet<>();
    collectResults(OrderingEngine.class, types);
    types.removeIf(
        type -> type.isInterface() || type.isEnum() || AutoCloseable.class.isAssignableFrom(type));
    records().forEach(types::add);
    return types;
  }

  private static void collectResults(Type type, Set<Class<?>> found) {
    if (type instanceof ParameterizedType generic) {
      collectResults(generic.getRawType(), found);
      Stream.of(generic.getActualTypeArguments()).forEach(each -> collectResults(each, found));
    } else if (type instanceof Class<?> known && isEngineType(known) && found.add(known)) {
      Stream.of(known.getMethods())
          .filter(method -> !Modifier.isStatic(method.getModifiers()))
          .forEach(method -> collectResults(method.getGenericReturnType(), found));
    }
  }

  private static boolean isEngineType(Class<?> type) {
    return type.getName().startsWith("io.orderingengine.");
  }

  /**
   * Creates a sample instance. Nullable and optional components are left empty unless {@code whole}
   * is true.
   */
  public static Object sample(Class<?> type, boolean whole) throws ReflectiveOperationException {
    if (!type.isRecord()) {
      Constructor<?> constructor = type.getConstructors()[0];
      List<Object> arguments = new ArrayList<>();
      for (AnnotatedType parameter : constructor.getAnnotatedParameterTypes()) {
        arguments.add(valueOrNull(parameter, whole));
      }
      return constructor.newInstance(arguments.toArray());
    }
    RecordComponent[] components = type.getRecordComponents();
    Class<?>[] types = Stream.of(components).map(RecordComponent::getType).toArray(Class[]::new);
    Object[] values = new Object[components.length];
    for (int i = 0; i < values.length; i++) {
      values[i] = valueOrNull(components[i].getAnnotatedType(), whole);
    }
    return type.getDeclaredConstructor(types).newInstance(values);
  }

  private static @Nullable Object valueOrNull(AnnotatedType type, boolean whole)
      throws ReflectiveOperationException {
    if (type.getType() == Rejection.class) {
      return null; // rejections are only written
    }
    return whole || !type.isAnnotationPresent(Nullable.class) ? value(type.getType(), whole) : null;
  }

  private static Object value(Type type, boolean whole) throws ReflectiveOperationException {
    if (type instanceof ParameterizedType container) {
      Type content = container.getActualTypeArguments()[0];
      if (content == Rejection.class) {
        return List.of(); // rejections are only written
      }
      if (container.getRawType() == Map.class) {
        return Map.of(value(content, whole), value(container.getActualTypeArguments()[1], whole));
      }
      if (container.getRawType() == Set.class) {
        return Set.of(value(content, whole));
      }
      return container.getRawType() == List.class
          ? List.of(value(content, whole))
          : Optional.of(value(content, whole)).filter(any -> whole);
    }
    if (type == long.class || type == Long.class) {
      return 7L;
    } else if (type == int.class || type == Integer.class) {
      return 7;
    } else if (type == boolean.class || type == Boolean.class) {
      return true;
    } else if (type == BigDecimal.class) {
      return new BigDecimal("8.875");
    } else if (type == Instant.class) {
      return TIME;
    } else if (type == LocalDate.class) {
      return LocalDate.of(2026, 3, 1);
    } else if (type == ZoneId.class) {
      return ZoneId.of("Asia/Seoul");
    } else if (type == Throwable.class) {
      return new IllegalStateException("text");
    } else if (type == Duration.class) {
      return Duration.ofDays(7);
    } else if (type instanceof Class<?> known && known.isEnum()) {
      return known.getEnumConstants()[0];
    } else if (type instanceof Class<?> known && isEngineType(known)) {
      return sample(known, whole);
    }
    return "text";
  }
}
