package io.orderingengine.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.orderingengine.value.Outcome;
import java.io.IOException;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.util.ClassUtils;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Each record that the API takes or returns is read from its own JSON. */
class RecordsAsJsonTest {
  private static final Instant TIME = Instant.parse("2026-03-01T10:00:00.123456Z");
  private static final String ROOT = "io/orderingengine/";

  /** Packages without such records. */
  private static final Set<String> OTHERS = Set.of("internal", "monitoring", "spi", "testing");

  /** They hold a value or reason of any type. */
  private static final List<Class<?>> OPEN =
      List.of(Outcome.Accepted.class, Outcome.Rejected.class);

  private static final ObjectMapper JACKSON_2 = new ObjectMapper().findAndRegisterModules();
  private static final JsonMapper JACKSON_3 =
      JsonMapper.builder()
          .findAndAddModules()
          .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .build();

  static Stream<Class<?>> records() throws IOException {
    List<Class<?>> records = new ArrayList<>();
    for (Resource file :
        new PathMatchingResourcePatternResolver()
            .getResources("classpath*:" + ROOT + "*/*.class")) {
      String path = file.getURL().getPath();
      String name = path.substring(path.lastIndexOf(ROOT), path.length() - ".class".length());
      Class<?> type = ClassUtils.resolveClassName(name.replace('/', '.'), null);
      if (type.isRecord()
          && Modifier.isPublic(type.getModifiers())
          && !OTHERS.contains(Path.of(name).getName(2).toString())
          && !OPEN.contains(type)) {
        records.add(type);
      }
    }
    return records.stream();
  }

  @ParameterizedTest
  @MethodSource("records")
  void isReadFromItsOwnJson(Class<?> type) throws Exception {
    for (boolean whole : new boolean[] {true, false}) {
      Object value = sample(type, whole);
      assertThat(JACKSON_2.readValue(JACKSON_2.writeValueAsString(value), type)).isEqualTo(value);
      assertThat(JACKSON_3.readValue(JACKSON_3.writeValueAsString(value), type)).isEqualTo(value);
    }
  }

  /** A record with a value in each component, or only where it must have one. */
  private static Object sample(Class<?> type, boolean whole) throws ReflectiveOperationException {
    RecordComponent[] components = type.getRecordComponents();
    Class<?>[] types = Stream.of(components).map(RecordComponent::getType).toArray(Class[]::new);
    Object[] values = new Object[components.length];
    for (int i = 0; i < values.length; i++) {
      AnnotatedType component = components[i].getAnnotatedType();
      values[i] =
          whole || !component.isAnnotationPresent(Nullable.class)
              ? value(component.getType(), whole)
              : null;
    }
    return type.getDeclaredConstructor(types).newInstance(values);
  }

  private static Object value(Type type, boolean whole) throws ReflectiveOperationException {
    if (type instanceof ParameterizedType container) {
      Type content = container.getActualTypeArguments()[0];
      if (container.getRawType() == Set.class) {
        return Set.of(value(content, whole));
      }
      return container.getRawType() == List.class
          ? List.of(value(content, whole))
          : Optional.of(value(content, whole));
    }
    if (type == long.class || type == Long.class) {
      return 7L;
    } else if (type == int.class || type == Integer.class) {
      return 7;
    } else if (type == boolean.class) {
      return true;
    } else if (type == Instant.class) {
      return TIME;
    } else if (type == Duration.class) {
      return Duration.ofDays(7);
    } else if (type instanceof Class<?> known && known.isRecord()) {
      return sample(known, whole);
    } else if (type instanceof Class<?> known && known.isEnum()) {
      return known.getEnumConstants()[0];
    }
    return "text";
  }
}
