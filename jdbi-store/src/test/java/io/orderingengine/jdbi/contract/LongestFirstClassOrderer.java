package io.orderingengine.jdbi.contract;

import io.orderingengine.contract.CommandContractSuite;
import java.util.Comparator;
import org.junit.jupiter.api.ClassDescriptor;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.ClassOrdererContext;

/**
 * Starts the longest test classes first, so that a parallel run does not end with one long class
 * running alone.
 */
public final class LongestFirstClassOrderer implements ClassOrderer {
  @Override
  public void orderClasses(ClassOrdererContext context) {
    context.getClassDescriptors().sort(Comparator.comparing(each -> !isLong(each)));
  }

  private static boolean isLong(ClassDescriptor test) {
    return test.getTestClass() == LongModelTest.class
        || test.getTestClass().getSimpleName().endsWith("SchemaTest")
        || CommandContractSuite.class.isAssignableFrom(test.getTestClass());
  }
}
