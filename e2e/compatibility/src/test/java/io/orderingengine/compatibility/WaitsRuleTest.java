package io.orderingengine.compatibility;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Keeps out waits that run other tasks. On a fork-join worker, these methods can run a queued task,
 * which may then wait for what the worker holds. Wait on a latch or a {@code FutureTask} instead.
 */
final class WaitsRuleTest {
  private static final String HELPING_WAITS =
      "java\\.util\\.concurrent\\.(Future|CompletableFuture|ForkJoinTask)\\.(get|join)\\(.*"
          + "|java\\.util\\..*\\.parallel(Stream)?\\(\\)";

  private static final ArchRule RULE =
      noClasses()
          .should()
          .accessTargetWhere(
              describe(
                  "it can run other tasks",
                  access -> access.getTarget().getFullName().matches(HELPING_WAITS)));

  @ParameterizedTest
  @ValueSource(
      strings = {
        "core",
        "in-memory-store",
        "jdbi-store",
        "integrations/console",
        "integrations/jackson",
        "integrations/shop-import",
        "integrations/spring-boot-starter",
        "integrations/stripe"
      })
  void noWaitRunsOtherTasks(String module) {
    RULE.check(read(importer -> importer.importPath(Path.of("../..", module, "target/classes"))));
  }

  @Test
  void methodReferenceIsDetected() {
    assertThat(
            RULE.evaluate(read(importer -> importer.importClasses(Joining.class))).hasViolation())
        .isTrue();
  }

  /** Imports classes without their dependencies, of which the rule needs only the names. */
  private static JavaClasses read(Function<ClassFileImporter, JavaClasses> classes) {
    return ArchConfiguration.withThreadLocalScope(
        settings -> {
          settings.setResolveMissingDependenciesFromClassPath(false);
          return classes.apply(new ClassFileImporter());
        });
  }

  interface Joining {
    Consumer<CompletableFuture<?>> WAIT = CompletableFuture::join;
  }
}
