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

import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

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

  /** Returns a rule that lets a package depend only on the listed packages and the common ones. */
  private static ArchRule knowsOnly(String name, String... known) {
    List<String> allowed =
        new ArrayList<>(
            List.of(
                "java..",
                "jdk.jfr",
                "org.jspecify.annotations",
                ROOT + ".exception",
                ROOT + ".check",
                ROOT + "." + name + ".."));
    for (String other : known) {
      allowed.add(ROOT + "." + other + "..");
    }
    return classes()
        .that()
        .resideInAPackage(ROOT + "." + name + "..")
        .should()
        .onlyDependOnClassesThat()
        .resideInAnyPackage(allowed.toArray(String[]::new));
  }

  @ArchTest static final ArchRule exception = knowsOnly("exception");
  @ArchTest static final ArchRule check = knowsOnly("check");
  @ArchTest static final ArchRule value = knowsOnly("value");
  @ArchTest static final ArchRule user = knowsOnly("user", "value");
  @ArchTest static final ArchRule catalog = knowsOnly("catalog", "value");
  @ArchTest static final ArchRule coupon = knowsOnly("coupon", "value", "user", "catalog");

  @ArchTest
  static final ArchRule balance =
      knowsOnly("balance", "value", "user", "catalog", "coupon", "order");

  @ArchTest static final ArchRule audit = knowsOnly("audit", "value");
  @ArchTest static final ArchRule monitoring = knowsOnly("monitoring", "value", "user", "order");

  @ArchTest static final ArchRule order = knowsOnly("order", "value", "user", "catalog", "coupon");

  @ArchTest static final ArchRule payment = knowsOnly("payment", "value", "order");

  @ArchTest
  static final ArchRule event =
      knowsOnly("event", "value", "user", "catalog", "coupon", "balance", "order");

  @ArchTest
  static final ArchRule report =
      knowsOnly("report", "value", "catalog", "order", "payment", "event");

  @ArchTest
  static final ArchRule spi =
      knowsOnly("spi", "value", "user", "catalog", "coupon", "balance", "order", "event");

  @ArchTest
  static final ArchRule internal =
      knowsOnly(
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
          "monitoring");

  @ArchTest
  static final ArchRule noCycle = slices().matching(ROOT + ".(**)").should().beFreeOfCycles();

  @ArchTest
  static final ArchRule aCommandKnowsNoStore =
      noClasses()
          .that()
          .resideInAPackage(ROOT + ".internal.command..")
          .should()
          .dependOnClassesThat()
          .haveFullyQualifiedName(ROOT + ".spi.OrderingStore");

  @ArchTest
  static final ArchRule aCommandReadsNoClock =
      noClasses()
          .that()
          .resideInAPackage(ROOT + ".internal.command..")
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
  static final ArchRule onlyTheEngineKnowsTheDeprecatedAdapters =
      noClasses()
          .that(not(resideInAPackage(ROOT + ".internal.legacy..")))
          .and()
          .doNotHaveFullyQualifiedName(ROOT + ".ShopEngine")
          .should()
          .dependOnClassesThat(resideInAPackage(ROOT + ".internal.legacy.."));

  @ArchTest
  static final ArchRule whatIsNotForExtensionIsFinal =
      classes()
          .that(
              not(
                  resideInAnyPackage(
                      ROOT + ".spi", ROOT + ".exception", ROOT + ".check", ROOT + ".internal..")))
          .and()
          .areNotInterfaces()
          .and()
          .areNotEnums()
          .and()
          .haveSimpleNameNotEndingWith("package-info")
          .should()
          .haveModifier(JavaModifier.FINAL);

  @ArchTest
  static final ArchRule theInsideIsReachedThroughOneDoor =
      noClasses()
          .that(not(resideInAPackage(ROOT + ".internal..")))
          .and()
          .doNotHaveFullyQualifiedName(ROOT + ".ShopEngine")
          .and()
          .doNotHaveFullyQualifiedName(ROOT + ".EngineMaintenance")
          .should()
          .dependOnClassesThat(resideInAPackage(ROOT + ".internal.."));
}
