package io.orderingengine.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.UserOrders;
import io.orderingengine.spi.OrderingStore;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Compares the public API with the snapshots in {@code docs/api}, so that API changes show up in
 * code review. Each module has its own snapshot file. The store SPI and the deprecated API have
 * separate files. To accept a change, run this test with {@code -Dapi.accept}, and commit the
 * files.
 */
final class PublicApiTest {
  private static final Path FOLDER = Path.of("..", "docs", "api");
  private static final ToolProvider JAVAP = ToolProvider.findFirst("javap").orElseThrow();

  /** The maximum total number of non-deprecated methods in the engine's interfaces. */
  private static final int MAX_METHODS = 178;

  /** Matches a member in the output of {@code javap -s}. */
  private static final Pattern MEMBER =
      Pattern.compile("(?m)^(?<line>  .*?(?<name>[\\w$]+)(?:\\(.*)?;)\\R +descriptor: (?<type>.*)");

  private static final Set<String> UNLISTED =
      Set.of("toString", "hashCode", "equals", "values", "valueOf");

  @Test
  void publicApiMatchesCommittedSnapshots() throws IOException {
    Map<String, String> files = new TreeMap<>();
    PublishedTypes.byModule()
        .forEach(
            (module, types) -> {
              Iterator<String> texts = javap(types).iterator();
              types.forEach(type -> describe(module, type, texts.next(), files));
            });
    if (System.getProperty("api.accept") != null) {
      for (Map.Entry<String, String> file : files.entrySet()) {
        Files.writeString(FOLDER.resolve(file.getKey()), file.getValue());
      }
    }
    assertThat(FOLDER.toFile().list((folder, name) -> !name.equals("integrations")))
        .containsExactlyInAnyOrderElementsOf(files.keySet());
    for (Map.Entry<String, String> file : files.entrySet()) {
      assertThat(file.getValue())
          .as("docs/api/%s: see the Javadoc of this test", file.getKey())
          .isEqualTo(Files.readString(FOLDER.resolve(file.getKey())));
    }
  }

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

  /**
   * Appends a type's non-deprecated members to its snapshot file, and its deprecated members to
   * {@code deprecated.txt}.
   */
  private static void describe(
      String module, Class<?> type, String text, Map<String, String> files) {
    Set<String> deprecatedMembers = deprecatedMembers(type);
    List<String> current = new ArrayList<>();
    List<String> deprecated = new ArrayList<>();
    for (Matcher member = MEMBER.matcher(text); member.find(); ) {
      String name = member.group("name");
      if (!UNLISTED.contains(name)) {
        boolean isDeprecated = deprecatedMembers.contains(name + member.group("type"));
        (isDeprecated ? deprecated : current).add(member.group("line"));
      }
    }
    String head = text.lines().filter(line -> line.endsWith("{")).findFirst().orElseThrow();
    boolean isTypeDeprecated = PublishedTypes.isDeprecated(type);
    if (!isTypeDeprecated) {
      boolean isSpi = type.getPackageName().equals(OrderingStore.class.getPackageName());
      append(files, isSpi ? "store-spi.txt" : module + ".txt", block(type, head, current));
    }
    if (isTypeDeprecated || !deprecated.isEmpty()) {
      append(files, "deprecated.txt", block(type, head, deprecated));
    }
  }

  private static void append(Map<String, String> files, String file, String block) {
    files.merge(file, block, (earlier, next) -> earlier + "\n" + next);
  }

  /** Returns the name and the descriptor of each deprecated member. */
  private static Set<String> deprecatedMembers(Class<?> type) {
    Set<String> members = new HashSet<>();
    String name = type.getName().substring(type.getPackageName().length() + 1);
    Stream.of(type.getConstructors())
        .filter(PublishedTypes::isDeprecated)
        .forEach(each -> members.add(name + descriptor(void.class, each.getParameterTypes())));
    Stream.of(type.getDeclaredMethods())
        .filter(PublishedTypes::isDeprecated)
        .map(each -> each.getName() + descriptor(each.getReturnType(), each.getParameterTypes()))
        .forEach(members::add);
    Stream.of(type.getDeclaredFields())
        .filter(PublishedTypes::isDeprecated)
        .forEach(each -> members.add(each.getName() + each.getType().descriptorString()));
    return members;
  }

  private static String descriptor(Class<?> result, Class<?>[] parameters) {
    return MethodType.methodType(result, parameters).descriptorString();
  }

  /**
   * Formats a type and its members for a snapshot file, with package names removed from the
   * signatures.
   */
  private static String block(Class<?> type, String head, List<String> members) {
    var text = new StringBuilder(head).append('\n');
    members.forEach(member -> text.append(member).append('\n'));
    return type.getName()
        + "\n"
        + text.toString()
            .replaceAll("\\b(?:[a-z]\\w*\\.)+(?=[A-Z])", "")
            .replace("public ", "")
            .replace("abstract ", "")
        + "}\n";
  }

  /** Returns the public members of each type, with their descriptors. */
  private static List<String> javap(List<Class<?>> types) {
    List<String> arguments = new ArrayList<>(List.of("-public", "-s"));
    for (Class<?> type : types) {
      arguments.add(type.getResource("/" + type.getName().replace('.', '/') + ".class").toString());
    }
    var text = new StringWriter();
    var out = new PrintWriter(text);
    assertThat(JAVAP.run(out, out, arguments.toArray(String[]::new))).as(text.toString()).isZero();
    return List.of(text.toString().split("(?m)^}", -1));
  }
}
