package io.orderingengine.compatibility;

import static java.util.stream.Collectors.toSet;

import io.orderingengine.OrderingEngine;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.imports.ShopImport;
import io.orderingengine.memory.InMemoryStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.module.ModuleDescriptor.Exports;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReader;
import java.lang.module.ModuleReference;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The public types in the exported packages of the engine's Java modules. */
final class PublishedTypes {
  private PublishedTypes() {}

  private static Stream<Class<?>> all() {
    return Stream.of(OrderingEngine.class, InMemoryStore.class, ShopImport.class, JdbiStore.class)
        .flatMap(type -> ModuleFinder.of(location(type)).findAll().stream())
        .flatMap(module -> typesOf(module).stream());
  }

  /** Returns the types outside the store SPI. */
  static Stream<Class<?>> forApplications() {
    return all().filter(type -> !type.getPackageName().equals("io.orderingengine.spi"));
  }

  private static Path location(Class<?> type) {
    return Path.of(URI.create(type.getProtectionDomain().getCodeSource().getLocation().toString()));
  }

  private static List<Class<?>> typesOf(ModuleReference module) {
    Set<String> exported =
        module.descriptor().exports().stream()
            .filter(exports -> !exports.isQualified())
            .map(Exports::source)
            .collect(toSet());
    try (ModuleReader reader = module.open()) {
      return reader
          .list()
          .filter(file -> file.endsWith(".class") && !file.endsWith("-info.class"))
          .map(file -> file.substring(0, file.length() - ".class".length()).replace('/', '.'))
          .filter(name -> exported.contains(name.substring(0, name.lastIndexOf('.'))))
          .sorted()
          .<Class<?>>map(PublishedTypes::load)
          .filter(type -> Modifier.isPublic(type.getModifiers()) && !type.isAnonymousClass())
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Class<?> load(String name) {
    try {
      return Class.forName(name, false, PublishedTypes.class.getClassLoader());
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException(e);
    }
  }
}
