package io.orderingengine.jackson;

import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductMatch;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductPage;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderDetails;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.report.BalanceTotals;
import io.orderingengine.report.JournalLine;
import io.orderingengine.report.PeriodBalances;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.PageRequest;
import io.orderingengine.value.Rejection;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.math.BigDecimal;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the data types of the public API, and creates an instance of each. */
final class JsonSamples {
  private static final Map<Class<?>, Object> VALUES =
      Map.of(
          long.class,
          1L,
          Long.class,
          1L,
          int.class,
          1,
          Integer.class,
          1,
          boolean.class,
          true,
          String.class,
          "text",
          Instant.class,
          Instant.parse("2030-06-01T12:00:00Z"),
          LocalDate.class,
          LocalDate.parse("2030-06-01"),
          Duration.class,
          Duration.ofHours(1),
          PageRequest.class,
          PageRequest.newestFirst(3));

  private JsonSamples() {}

  /** Returns the public records outside the store SPI, and the result types that are classes. */
  static List<Class<?>> types() throws IOException, URISyntaxException {
    Path core = Path.of(Order.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    try (FileSystem jar = Files.isDirectory(core) ? null : FileSystems.newFileSystem(core)) {
      Path root = jar == null ? core : jar.getPath("/");
      try (Stream<Path> files = Files.walk(root)) {
        Stream<Class<?>> records =
            files
                .map(file -> root.relativize(file).toString().replaceAll("[/\\\\]", "."))
                .filter(
                    name -> name.matches("io\\.(?!.*\\.(internal|spi|support)\\.)[^-]*\\.class"))
                .sorted()
                .<Class<?>>map(JsonSamples::load)
                .filter(type -> !Outcome.class.isAssignableFrom(type))
                .filter(type -> type.isRecord() && Modifier.isPublic(type.getModifiers()));
        return Stream.concat(
                records,
                Stream.of(
                    ProductPage.class,
                    ProductMatch.class,
                    OrderDetails.class,
                    PeriodBalances.class,
                    BalanceTotals.class,
                    JournalLine.class))
            .toList();
      }
    }
  }

  private static Class<?> load(String file) {
    try {
      return Class.forName(file.substring(0, file.lastIndexOf('.')));
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns an instance of the type. A type variable stands for {@code String}. */
  static Object of(Type type) throws ReflectiveOperationException {
    if (type instanceof TypeVariable<?>) {
      return "text";
    }
    if (type instanceof ParameterizedType generic) {
      Object first = of(generic.getActualTypeArguments()[0]);
      if (first == null) {
        return generic.getRawType() == Optional.class ? Optional.empty() : List.of();
      }
      if (generic.getRawType() == Map.class) {
        Object second = of(generic.getActualTypeArguments()[1]);
        return second == null ? Map.of() : Map.of(first, second);
      }
      return Map.of(
              List.class,
              List.of(first),
              Set.class,
              Set.of(first),
              Optional.class,
              Optional.of(first))
          .get(generic.getRawType());
    }
    return ofClass((Class<?>) type);
  }

  private static Object ofClass(Class<?> type) throws ReflectiveOperationException {
    if (type == Rejection.class || type == Throwable.class) {
      return null; // the JSON does not name the class to create
    } else if (type == Boolean.class) {
      return true;
    } else if (type == BigDecimal.class) {
      return new BigDecimal("8.875");
    } else if (VALUES.containsKey(type)) {
      return VALUES.get(type);
    } else if (type.isEnum()) {
      return type.getEnumConstants()[0];
    } else if (type == PaymentEvent.class) {
      return PaymentEvent.refunded("pi_1", "re_1", Money.of(1)).withRefundKey("key");
    } else if (type == ProductMatch.class) {
      return new ProductMatch(
          (Product) of(Product.class), List.of((ProductOption) of(ProductOption.class)));
    } else if (type == ProductPage.class) {
      return new ProductPage(List.of((ProductMatch) of(ProductMatch.class)), 1, 1, 1);
    } else if (type == OrderDetails.class
        || type == PeriodBalances.class
        || type == BalanceTotals.class
        || type == JournalLine.class) {
      Constructor<?> constructor = type.getConstructors()[0];
      List<Object> arguments = new ArrayList<>();
      for (Type parameter : constructor.getGenericParameterTypes()) {
        arguments.add(of(parameter));
      }
      return constructor.newInstance(arguments.toArray());
    }
    RecordComponent[] components = type.getRecordComponents();
    if (components == null) {
      throw new IllegalArgumentException("add a sample of " + type);
    }
    var types = new Class<?>[components.length];
    var values = new Object[components.length];
    for (int i = 0; i < components.length; i++) {
      types[i] = components[i].getType();
      values[i] = of(components[i].getGenericType());
    }
    return type.getConstructor(types).newInstance(values);
  }
}
