package io.orderingengine.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.contract.books.ApiVersion;
import io.orderingengine.contract.books.ShopFacade;
import io.orderingengine.jdbi.fixture.SampleShopData;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.function.BiFunction;
import javax.sql.DataSource;

/**
 * A class loader that runs test code against the jars of an earlier release. It reloads this
 * project's classes from those jars and from the test classes, and delegates all other classes to
 * its parent.
 */
final class ReleasedJarsClassLoader extends URLClassLoader {
  private static final Path JARS = Path.of("released");

  /**
   * Name prefixes of the types that the parent loads, so that the test and the earlier release can
   * share them. The prefixes also match nested types.
   */
  private static final List<String> SHARED =
      List.of(
          CardShopDriver.class.getName(),
          FakeCardProvider.class.getName(),
          ShopFacade.class.getName(),
          ApiVersion.class.getName());

  ReleasedJarsClassLoader(String version) throws MalformedURLException {
    super(
        new URL[] {
          JARS.resolve(version).resolve("core.jar").toUri().toURL(),
          JARS.resolve(version).resolve("jdbi-store.jar").toUri().toURL(),
          JARS.resolve(version).resolve("shop-import.jar").toUri().toURL(), // not in every release
          ReleasedJarsClassLoader.class.getProtectionDomain().getCodeSource().getLocation(),
          SampleShopData.class.getProtectionDomain().getCodeSource().getLocation(),
          ShopFacade.class.getProtectionDomain().getCodeSource().getLocation()
        },
        ReleasedJarsClassLoader.class.getClassLoader());
  }

  /**
   * Runs a program against the given release, and returns the program's result.
   *
   * @param upgrade upgrades the tables when the program calls it
   */
  @SuppressWarnings("unchecked") // the cast is safe because the loader reloads the same class
  static List<String> run(
      String version,
      Class<? extends BiFunction<DataSource, Runnable, List<String>>> program,
      DataSource database,
      Runnable upgrade)
      throws Exception {
    try (var classes = new ReleasedJarsClassLoader(version)) {
      Class<?> older = classes.loadClass(program.getName());
      assertThat(older).as("the program with version %s", version).isNotEqualTo(program);
      var run =
          (BiFunction<DataSource, Runnable, List<String>>) older.getConstructor().newInstance();
      return run.apply(database, upgrade);
    }
  }

  /** Starts a {@link RepaymentsApiShopDriver} on this loader's release. */
  CardShopDriver start(DataSource database, Clock clock, boolean repayments)
      throws ReflectiveOperationException {
    return start(RepaymentsApiShopDriver.class, database, clock, repayments);
  }

  /** Starts the given shop driver on this loader's release. */
  CardShopDriver start(
      Class<? extends CardShopDriver> program, DataSource database, Clock clock, boolean repayments)
      throws ReflectiveOperationException {
    return (CardShopDriver)
        loadClass(program.getName())
            .getConstructor(DataSource.class, Clock.class, boolean.class)
            .newInstance(database, clock, repayments);
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (!name.startsWith("io.orderingengine.") || SHARED.stream().anyMatch(name::startsWith)) {
      return super.loadClass(name, resolve);
    }
    synchronized (getClassLoadingLock(name)) {
      Class<?> known = findLoadedClass(name);
      return known == null ? findClass(name) : known;
    }
  }

  @Override
  public URL getResource(String name) {
    URL own = findResource(name);
    return own == null ? super.getResource(name) : own;
  }
}
