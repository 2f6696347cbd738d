package io.orderingengine;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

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
}
