package io.orderingengine.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.UserOrders;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The API checks that japicmp, which this module's pom runs, does not make. */
final class PublicApiTest {
  /** The maximum total number of non-deprecated methods in the engine's interfaces. */
  private static final int MAX_METHODS = 201;

  @Test
  void engineInterfacesStayWithinMethodLimit() {
    Map<String, Long> counts = new TreeMap<>();
    Stream<Class<?>> features = currentMethods(OrderingEngine.class).map(Method::getReturnType);
    Stream.concat(
            Stream.of(OrderingEngine.class, UserOrders.class), features.filter(Class::isInterface))
        .forEach(type -> counts.put(type.getSimpleName(), currentMethods(type).count()));

    assertThat(counts).containsKeys("Users", "Catalog", "Orders", "Payments", "Events");
    assertThat(counts.values().stream().mapToLong(Long::longValue).sum())
        .as("methods that are not deprecated: %s", counts)
        .isLessThanOrEqualTo(MAX_METHODS);
  }

  private static Stream<Method> currentMethods(Class<?> type) {
    return Stream.of(type.getDeclaredMethods())
        .filter(method -> Modifier.isPublic(method.getModifiers()) && !method.isSynthetic())
        .filter(method -> !PublishedTypes.isDeprecated(method));
  }

  /** A new component breaks an application's record patterns, even if the old constructor stays. */
  @Test
  void releasedRecordsKeepTheirComponents() throws IOException {
    assertThat(recordsChangedSince(Path.of(System.getProperty("newest.release")))).isEmpty();
  }

  @Test
  void newRecordComponentIsDetected() throws IOException {
    assertThat(recordsChangedSince(Path.of("released", "v8-early"))).contains(NewShipment.class);
  }

  private static List<Class<?>> recordsChangedSince(Path release) throws IOException {
    List<URL> jars = new ArrayList<>();
    for (String module : List.of("core", "in-memory-store", "jdbi-store", "shop-import")) {
      jars.add(release.resolve(module + ".jar").toUri().toURL());
    }
    try (var released = new URLClassLoader(jars.toArray(URL[]::new), null)) {
      return PublishedTypes.all()
          .filter(type -> type.isRecord() && hasOtherComponents(type, released))
          .toList();
    }
  }

  private static boolean hasOtherComponents(Class<?> type, ClassLoader released) {
    try {
      return !components(type).equals(components(released.loadClass(type.getName())));
    } catch (ClassNotFoundException newRecord) {
      return false;
    }
  }

  private static List<String> components(Class<?> type) {
    return type.isRecord()
        ? Stream.of(type.getRecordComponents()).map(RecordComponent::toString).toList()
        : List.of();
  }
}
