package io.orderingengine.spring.console;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.api.Test;

final class ConsoleArchitectureTest {
  private static final String ROOT = "io.orderingengine.spring.console";
  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .importPackages(ROOT);

  @Test
  void packagesHaveNoCycles() {
    slices().matching(ROOT + ".internal.(**)").should().beFreeOfCycles().check(CLASSES);
  }

  /** The root package holds the wiring, and {@link BackgroundRead}, which the starter uses too. */
  @Test
  void internalsDoNotUseTheWiring() {
    noClasses()
        .that()
        .resideInAPackage(ROOT + ".internal..")
        .should()
        .dependOnClassesThat(resideInAPackage(ROOT).and(not(belongToAnyOf(BackgroundRead.class))))
        .check(CLASSES);
  }
}
