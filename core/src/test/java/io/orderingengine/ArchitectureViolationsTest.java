package io.orderingengine;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that each architecture rule fails on a class that violates it. The violating classes are
 * compiled at run time. If they were ordinary test sources, they would be published with the
 * contract tests and would fail {@link ContractArchitectureTest}.
 */
class ArchitectureViolationsTest {
  /**
   * One violation per line: a rule name, a package, and an expression. The test generates a
   * non-final class in that package that evaluates the expression. {@code ~} stands for the root
   * package.
   */
  private static final String VIOLATIONS =
      """
      exceptionPackageHasOnlyAllowedDependencies exception ~.value.Money.class
      supportPackageHasOnlyAllowedDependencies support ~.value.Money.class
      valuePackageHasOnlyAllowedDependencies value ~.user.User.class
      valuePackageHasOnlyAllowedDependencies value java.util.List.of(org.junit.jupiter.api.Test.class)
      userPackageHasOnlyAllowedDependencies user ~.catalog.Catalog.class
      catalogPackageHasOnlyAllowedDependencies catalog ~.user.User.class
      couponPackageHasOnlyAllowedDependencies coupon ~.order.Order.class
      balancePackageHasOnlyAllowedDependencies balance ~.payment.Payments.class
      auditPackageHasOnlyAllowedDependencies audit ~.order.Order.class
      monitoringPackageHasOnlyAllowedDependencies monitoring ~.spi.OrderingStore.class
      orderPackageHasOnlyAllowedDependencies order ~.payment.Payments.class
      paymentPackageHasOnlyAllowedDependencies payment ~.spi.OrderingStore.class
      bulkPackageHasOnlyAllowedDependencies bulk ~.spi.OrderingStore.class
      eventPackageHasOnlyAllowedDependencies event ~.spi.OrderingStore.class
      reportPackageHasOnlyAllowedDependencies report ~.spi.OrderingStore.class
      spiPackageHasOnlyAllowedDependencies spi ~.internal.second.Target.class
      internalPackageHasOnlyAllowedDependencies internal.engine.command ~.OrderingEngine.class
      packagesHaveNoCycles internal.first ~.internal.second.Target.class
      internalHasOneDirection internal.first.nested ~.internal.second.Target.class
      commandsDoNotDependOnStore internal.order ~.spi.OrderingStore.class
      orderModelKnowsNoRows internal.order.model ~.spi.OrderRow.class
      orderModelKnowsNoRows internal.order.model ~.internal.engine.command.DecisionContext.class
      orderModelKnowsNoRows internal.order.ledger ~.internal.order.mapper.LedgerPersistence.class
      commandsUseNoClockOrRandomness internal.order.model java.time.Instant.now()
      commandsUseNoClockOrRandomness internal.engine.command java.time.LocalDate.now()
      commandsUseNoClockOrRandomness internal.engine.command java.time.ZonedDateTime.now(java.time.ZoneOffset.UTC)
      commandsUseNoClockOrRandomness internal.engine.command java.time.chrono.IsoChronology.INSTANCE.dateNow()
      commandsUseNoClockOrRandomness internal.engine.command (java.util.function.Supplier<?>) java.time.Instant::now
      commandsUseNoClockOrRandomness internal.engine.command (Runnable) () -> java.time.Year.now()
      commandsUseNoClockOrRandomness internal.engine.command java.time.Clock.systemUTC()
      commandsUseNoClockOrRandomness internal.engine.command java.time.InstantSource.system()
      commandsUseNoClockOrRandomness internal.engine.command System.nanoTime()
      commandsUseNoClockOrRandomness internal.engine.command System.currentTimeMillis()
      commandsUseNoClockOrRandomness internal.engine.command new java.util.Date()
      commandsUseNoClockOrRandomness internal.engine.command java.util.Calendar.getInstance()
      commandsUseNoClockOrRandomness internal.engine.command new java.util.GregorianCalendar()
      commandsUseNoClockOrRandomness internal.engine.command Math.random()
      commandsUseNoClockOrRandomness internal.engine.command StrictMath.random()
      commandsUseNoClockOrRandomness internal.engine.command java.util.UUID.randomUUID()
      commandsUseNoClockOrRandomness internal.engine.command new java.util.Random()
      commandsUseNoClockOrRandomness internal.engine.command new java.util.SplittableRandom()
      commandsUseNoClockOrRandomness internal.engine.command new java.security.SecureRandom()
      commandsUseNoClockOrRandomness internal.engine.command java.util.random.RandomGeneratorFactory.getDefault()
      commandsUseNoClockOrRandomness internal.engine.command java.util.concurrent.ThreadLocalRandom.current()
      commandsUseNoClockOrRandomness internal.engine.command (Runnable) () -> java.util.Collections.shuffle(null)
      queriesCannotStartCommands internal.catalog ~.internal.engine.gateway.CommandGateway.class
      queriesCannotStartCommands internal.report ~.internal.order.OrderGateway.class
      subjectsDependOnlyOnEarlierOnes internal.engine ~.internal.user.EngineUsers.class
      subjectsDependOnlyOnEarlierOnes internal.catalog ~.internal.order.OrderGateway.class
      commandsHaveNoGateway internal.order.mapper ~.internal.engine.gateway.QueryGateway.class
      apiClassesAreFinal order null
      onlyEngineDependsOnInternalPackages order ~.internal.second.Target.class
      contractTestsUseNoInternalClasses contract ~.internal.second.Target.class
      contractTestsUseNoInternalClasses contract ~.support.Require.class
      contractTestsUseNoInternalClasses contract.model ~.internal.second.Target.class
      """;

  private static final String ROOT = "io.orderingengine";
  private static final Map<String, ArchRule> RULES =
      Stream.of(ArchitectureTest.class, ContractArchitectureTest.class)
          .flatMap(type -> Stream.of(type.getDeclaredFields()))
          .filter(field -> field.getType() == ArchRule.class)
          .collect(toMap(Field::getName, ArchitectureViolationsTest::rule));

  @TempDir static Path folder;
  private static JavaClasses violatingClasses;

  record Violation(String rule, String inPackage, String className, String expression) {}

  static List<Violation> violations() {
    List<String[]> lines = VIOLATIONS.lines().map(line -> line.split(" ", 3)).toList();
    return IntStream.range(0, lines.size())
        .mapToObj(
            i ->
                new Violation(
                    lines.get(i)[0], lines.get(i)[1], "Planted" + i + "Reader", lines.get(i)[2]))
        .toList();
  }

  @BeforeAll
  static void compile() throws IOException {
    List<String> arguments = new ArrayList<>(List.of("-proc:none", "-d", folder.toString()));
    arguments.addAll(List.of("-cp", System.getProperty("java.class.path")));
    for (Violation each : violations()) {
      arguments.add(write(each.inPackage(), each.className(), each.expression()));
    }
    arguments.add(write("internal.first", "Target", "null"));
    arguments.add(write("internal.second", "Target", "~.internal.first.Target.class"));
    ToolProvider javac = ToolProvider.findFirst("javac").orElseThrow();
    assertThat(javac.run(System.out, System.err, arguments.toArray(String[]::new))).isZero();
    violatingClasses = new ClassFileImporter().importPath(folder);
  }

  private static String write(String inPackage, String name, String expression) throws IOException {
    String source =
        "package ~.%s; public class %s { Object value() { return %s; } }"
            .formatted(inPackage, name, expression);
    Path file = Files.createDirectories(folder.resolve(inPackage)).resolve(name + ".java");
    return Files.writeString(file, source.replace("~", ROOT)).toString();
  }

  private static ArchRule rule(Field field) {
    try {
      return (ArchRule) field.get(null);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }

  @ParameterizedTest
  @MethodSource("violations")
  void ruleFailsOnViolatingClass(Violation violation) {
    assertThat(
            RULES.get(violation.rule()).evaluate(violatingClasses).getFailureReport().getDetails())
        .as("%s", violation)
        .anyMatch(detail -> detail.contains(violation.className()));
  }

  @Test
  void everyRuleHasAViolatingExample() {
    assertThat(violations()).map(Violation::rule).hasSameElementsAs(RULES.keySet());
  }
}
