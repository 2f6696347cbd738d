package io.orderingengine;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

/**
 * Checks that the contract tests use only the public API and the SPI, because they are published.
 */
@AnalyzeClasses(
    packages = "io.orderingengine.contract",
    importOptions = ImportOption.OnlyIncludeTests.class)
class ContractArchitectureTest {
  @ArchTest
  static final ArchRule contractTestsUseNoInternalClasses =
      noClasses()
          .that()
          .resideInAPackage("io.orderingengine.contract..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("io.orderingengine.internal..", "io.orderingengine.support..");

  /**
   * Allows deprecated payment calls only in classes named {@code Deprecated*}. The {@code model}
   * package is exempt, because its random sequences mix current and deprecated calls.
   */
  @ArchTest
  static final ArchRule onlyDeprecatedSuitesMakeDeprecatedCalls =
      noClasses()
          .that()
          .resideInAnyPackage("io.orderingengine.contract", "io.orderingengine.contract.support")
          .and()
          .haveNameNotMatching(".*\\.Deprecated[^.]*")
          .should()
          .accessTargetWhere(
              DescribedPredicate.describe(
                  "the target is a deprecated payment or maintenance call",
                  ContractArchitectureTest::isDeprecatedPaymentCall));

  private static boolean isDeprecatedPaymentCall(JavaAccess<?> access) {
    return access
            .getName()
            .matches(
                "confirmPayment|reportPayment|repayments|toReturn|sendRefunds|expireUnpaid|cancelUnpaid|forgetKeys")
        && access.getTarget().isAnnotatedWith(Deprecated.class);
  }
}
