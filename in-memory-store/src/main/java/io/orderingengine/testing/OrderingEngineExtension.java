package io.orderingengine.testing;

import io.orderingengine.OrderingEngineBuilder;
import java.lang.reflect.Constructor;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestInstanceFactoryContext;
import org.junit.jupiter.api.extension.TestInstancePreConstructCallback;

/**
 * A JUnit extension that gives each test its own {@link TestShop}, and closes the shop after the
 * test. Annotate the test class with {@code @ExtendWith(OrderingEngineExtension.class)}. Then
 * declare a {@link TestShop} parameter on a test method, a {@code @BeforeEach} method or the
 * constructor. Within one test, all these parameters receive the same shop.
 *
 * <p>A shop passed to a {@code @BeforeAll} method is shared by all tests of the class and closed
 * after the last test. With {@code Lifecycle.PER_CLASS}, a shop passed to the constructor is shared
 * in the same way.
 *
 * <p>Requires JUnit 5.10 or newer. Thread-safe.
 */
@SuppressWarnings("exports") // only tests that use this class need JUnit
public final class OrderingEngineExtension
    implements ParameterResolver,
        TestInstancePreConstructCallback,
        BeforeEachCallback,
        AfterEachCallback,
        AfterAllCallback {
  private static final Namespace NAMESPACE = Namespace.create(OrderingEngineExtension.class);

  /**
   * Holds the shop that was passed to a test class's constructor, until the test starts on the same
   * thread. This is needed because JUnit does not expose the upcoming test while it calls the
   * constructor.
   */
  private static final ThreadLocal<@Nullable TestShop> CONSTRUCTED = new ThreadLocal<>();

  private final UnaryOperator<OrderingEngineBuilder> settings;

  /** Creates an extension with the default engine settings. JUnit calls this constructor. */
  public OrderingEngineExtension() {
    this(engine -> engine);
  }

  /**
   * Creates an extension with custom engine settings, for a static field annotated with
   * {@code @RegisterExtension}.
   *
   * @param settings configures the engine's builder; see {@link TestShop#open(UnaryOperator)}
   */
  public OrderingEngineExtension(UnaryOperator<OrderingEngineBuilder> settings) {
    this.settings = Objects.requireNonNull(settings, "settings");
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == TestShop.class;
  }

  @Override
  public TestShop resolveParameter(ParameterContext parameter, ExtensionContext context) {
    TestShop existing = context.getStore(NAMESPACE).get(TestShop.class, TestShop.class);
    if (existing != null) {
      return existing;
    }
    boolean isForUnknownTest =
        parameter.getDeclaringExecutable() instanceof Constructor
            && context.getTestMethod().isEmpty()
            && context.getTestInstanceLifecycle().orElse(null) != Lifecycle.PER_CLASS;
    return isForUnknownTest ? constructedShop() : newShop(context);
  }

  private TestShop constructedShop() {
    TestShop shop = CONSTRUCTED.get();
    if (shop == null) {
      shop = TestShop.open(settings);
      CONSTRUCTED.set(shop);
    }
    return shop;
  }

  private TestShop newShop(ExtensionContext context) {
    TestShop shop = TestShop.open(settings);
    context.getStore(NAMESPACE).put(TestShop.class, shop);
    return shop;
  }

  /** Discards any shop left over from a test constructor that failed. */
  @Override
  public void preConstructTestInstance(
      TestInstanceFactoryContext factory, ExtensionContext context) {
    if (factory.getOuterInstance().isEmpty()) {
      CONSTRUCTED.remove();
    }
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    TestShop shop = CONSTRUCTED.get();
    CONSTRUCTED.remove();
    if (shop != null) {
      context.getStore(NAMESPACE).put(TestShop.class, shop);
    }
  }

  @Override
  public void afterEach(ExtensionContext context) {
    close(context);
  }

  @Override
  public void afterAll(ExtensionContext context) {
    close(context);
  }

  private static void close(ExtensionContext context) {
    TestShop shop = context.getStore(NAMESPACE).remove(TestShop.class, TestShop.class);
    if (shop != null) {
      shop.close();
    }
  }
}
