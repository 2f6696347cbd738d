package io.orderingengine.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.order.NewShipment;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The API checks that japicmp, which this module's pom runs, does not make. */
final class PublicApiTest {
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
