package io.orderingengine.upgrade;

import io.orderingengine.contract.books.ApiVersion;
import io.orderingengine.contract.books.ShopFacade;
import io.orderingengine.jdbi.fixture.SampleShopData;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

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

  private static final Map<Release, ClassLoader> LOADERS = new ConcurrentHashMap<>();

  private ReleasedJarsClassLoader(Release release) {
    super(
        new URL[] {
          jar(release, "core.jar"),
          jar(release, "jdbi-store.jar"),
          ReleasedJarsClassLoader.class.getProtectionDomain().getCodeSource().getLocation(),
          SampleShopData.class.getProtectionDomain().getCodeSource().getLocation(),
          ShopFacade.class.getProtectionDomain().getCodeSource().getLocation()
        },
        ReleasedJarsClassLoader.class.getClassLoader());
  }

  /** Returns the release's loader, which all tests share. */
  static ClassLoader of(Release release) {
    return LOADERS.computeIfAbsent(release, ReleasedJarsClassLoader::new);
  }

  private static URL jar(Release release, String name) {
    try {
      return JARS.resolve(release.folder).resolve(name).toUri().toURL();
    } catch (MalformedURLException e) {
      throw new UncheckedIOException(e);
    }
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
