package io.orderingengine;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.CompositeArchRule;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Enforces the dependencies between packages that ARCHITECTURE.md describes. */
@AnalyzeClasses(
    packages = "io.orderingengine",
    importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
  private static final String ROOT = "io.orderingengine";

  private static final String UNPREDICTABLE_TYPES =
      "java\\.(time\\.(Clock|InstantSource)|util\\.(Date|\\w*Calendar|Timer|(concurrent|random)\\..*))";
  private static final String UNPREDICTABLE_METHODS =
      "java\\..*\\.(now|dateNow|nanoTime|currentTimeMillis|random|randomUUID|shuffle)\\(.*";

  /** The subjects, each of which may depend only on those before it. */
  private static final List<String> SUBJECTS =
      List.of(
          "user", "catalog", "coupon", "order", "balance", "erasure", "event", "report", "bulk");

  /**
   * The commands and what they use. Within a subject, that is everything but the facades, readers
   * and jobs, which have a gateway.
   */
  private static final DescribedPredicate<JavaClass> DECIDE =
      resideInAPackage(ROOT + ".internal.engine.command")
          .or(
              resideInAnyPackage(
                      SUBJECTS.subList(0, SUBJECTS.indexOf("event")).stream()
                          .map(subject -> ROOT + ".internal." + subject + "..")
                          .toArray(String[]::new))
                  .and(describe("have no gateway", type -> !hasGateway(type))));

  private static boolean hasGateway(JavaClass type) {
    return type.getEnclosingClass().map(ArchitectureTest::hasGateway).orElse(false)
        || type.getDirectDependenciesFromSelf().stream()
            .anyMatch(each -> each.getTargetClass().getSimpleName().endsWith("Gateway"));
  }

  /**
   * Returns a rule that lets a package depend only on the listed packages, the JDK, JSpecify, and
   * the {@code exception} and {@code support} packages.
   */
  private static ArchRule mayDependOn(String name, String... dependencies) {
    List<String> allowed =
        new ArrayList<>(
            List.of(
                "java..",
                "jdk.jfr",
                "org.jspecify.annotations",
                ROOT + ".exception",
                ROOT + ".support",
                ROOT + "." + name + ".."));
    for (String other : dependencies) {
      allowed.add(ROOT + "." + other + "..");
    }
    return classes()
        .that()
        .resideInAPackage(ROOT + "." + name + "..")
        .should()
        .onlyDependOnClassesThat()
        .resideInAnyPackage(allowed.toArray(String[]::new));
  }

  @ArchTest
  static final ArchRule exceptionPackageHasOnlyAllowedDependencies = mayDependOn("exception");

  @ArchTest static final ArchRule supportPackageHasOnlyAllowedDependencies = mayDependOn("support");
  @ArchTest static final ArchRule valuePackageHasOnlyAllowedDependencies = mayDependOn("value");

  @ArchTest
  static final ArchRule userPackageHasOnlyAllowedDependencies = mayDependOn("user", "value");

  @ArchTest
  static final ArchRule catalogPackageHasOnlyAllowedDependencies = mayDependOn("catalog", "value");

  @ArchTest
  static final ArchRule couponPackageHasOnlyAllowedDependencies =
      mayDependOn("coupon", "value", "user", "catalog");

  @ArchTest
  static final ArchRule balancePackageHasOnlyAllowedDependencies =
      mayDependOn("balance", "value", "user", "catalog", "coupon", "order");

  @ArchTest
  static final ArchRule auditPackageHasOnlyAllowedDependencies = mayDependOn("audit", "value");

  @ArchTest
  static final ArchRule monitoringPackageHasOnlyAllowedDependencies =
      mayDependOn("monitoring", "value", "user", "order");

  @ArchTest
  static final ArchRule orderPackageHasOnlyAllowedDependencies =
      mayDependOn("order", "value", "user", "catalog", "coupon");

  @ArchTest
  static final ArchRule paymentPackageHasOnlyAllowedDependencies =
      mayDependOn("payment", "value", "order");

  @ArchTest
  static final ArchRule bulkPackageHasOnlyAllowedDependencies =
      mayDependOn("bulk", "value", "user", "catalog", "coupon", "order", "payment");

  @ArchTest
  static final ArchRule eventPackageHasOnlyAllowedDependencies =
      mayDependOn("event", "value", "user", "catalog", "coupon", "balance", "order");

  @ArchTest
  static final ArchRule reportPackageHasOnlyAllowedDependencies =
      mayDependOn("report", "value", "user", "catalog", "order", "balance", "payment", "event");

  @ArchTest
  static final ArchRule spiPackageHasOnlyAllowedDependencies =
      mayDependOn("spi", "value", "user", "catalog", "coupon", "balance", "order", "event");

  @ArchTest
  static final ArchRule internalPackageHasOnlyAllowedDependencies =
      mayDependOn(
          "internal",
          "value",
          "user",
          "catalog",
          "coupon",
          "balance",
          "order",
          "payment",
          "event",
          "report",
          "spi",
          "audit",
          "bulk",
          "monitoring");

  @ArchTest
  static final ArchRule packagesHaveNoCycles =
      slices().matching(ROOT + ".(**)").should().beFreeOfCycles();

  /** Takes each top-level package of {@code internal} together with its subpackages. */
  @ArchTest
  static final ArchRule internalHasOneDirection =
      slices().matching(ROOT + ".internal.(*)..").should().beFreeOfCycles();

  @ArchTest
  static final ArchRule subjectsDependOnlyOnEarlierOnes =
      CompositeArchRule.of(
          IntStream.range(0, SUBJECTS.size())
              .mapToObj(
                  later ->
                      noClasses()
                          .that()
                          .resideInAnyPackage(
                              Stream.concat(Stream.of("engine"), SUBJECTS.stream().limit(later))
                                  .map(earlier -> ROOT + ".internal." + earlier + "..")
                                  .toArray(String[]::new))
                          .should()
                          .dependOnClassesThat()
                          .resideInAPackage(ROOT + ".internal." + SUBJECTS.get(later) + ".."))
              .toList());

  /** Without this rule, a gateway would exempt a class from those for {@link #DECIDE}. */
  @ArchTest
  static final ArchRule commandsHaveNoGateway =
      noClasses()
          .that()
          .areAssignableTo(ROOT + ".internal.engine.command.Command")
          .or()
          .resideInAPackage(ROOT + ".internal.order.*")
          .should()
          .dependOnClassesThat()
          .haveSimpleNameEndingWith("Gateway");

  @ArchTest
  static final ArchRule commandsDoNotDependOnStore =
      noClasses()
          .that(DECIDE)
          .should()
          .dependOnClassesThat()
          .haveFullyQualifiedName(ROOT + ".spi.OrderingStore");

  /** {@code DecisionContext} reads rows, so this rule also keeps it out. */
  @ArchTest
  static final ArchRule orderModelKnowsNoRows =
      noClasses()
          .that()
          .resideInAnyPackage(ROOT + ".internal.order.model", ROOT + ".internal.order.ledger")
          .should()
          .transitivelyDependOnClassesThat()
          .resideInAPackage(ROOT + ".spi");

  @ArchTest
  static final ArchRule queriesCannotStartCommands =
      noClasses()
          .that()
          .resideInAnyPackage(ROOT + ".internal.order.history", ROOT + ".internal.report")
          .or()
          .haveNameMatching(
              ROOT + "\\.internal\\.[\\w.]*(Reader|Search|Scan|OrderFinder|FilteredPage)")
          .should()
          .transitivelyDependOnClassesThat()
          .haveSimpleName("CommandGateway");

  @ArchTest
  static final ArchRule commandsUseNoClockOrRandomness =
      noClasses()
          .that(DECIDE)
          .should()
          .dependOnClassesThat(nameMatching(UNPREDICTABLE_TYPES))
          .orShould()
          .dependOnClassesThat(assignableTo(RandomGenerator.class))
          .orShould()
          .accessTargetWhere(
              describe(
                  "it reads a clock or a random number",
                  access -> access.getTarget().getFullName().matches(UNPREDICTABLE_METHODS)));

  @ArchTest
  static final ArchRule apiClassesAreFinal =
      classes()
          .that(
              not(
                  resideInAnyPackage(
                      ROOT + ".spi", ROOT + ".exception", ROOT + ".support", ROOT + ".internal..")))
          .and()
          .areNotInterfaces()
          .and()
          .areNotEnums()
          .and()
          .haveSimpleNameNotEndingWith("package-info")
          .should()
          .haveModifier(JavaModifier.FINAL);

  @ArchTest
  static final ArchRule onlyEngineDependsOnInternalPackages =
      noClasses()
          .that(not(resideInAPackage(ROOT + ".internal..")))
          .and()
          .doNotHaveFullyQualifiedName(ROOT + ".ShopEngine")
          .and()
          .doNotHaveFullyQualifiedName(ROOT + ".EngineMaintenance")
          .should()
          .dependOnClassesThat(resideInAPackage(ROOT + ".internal.."));
}
