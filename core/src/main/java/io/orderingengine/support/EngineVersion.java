package io.orderingengine.support;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;

/**
 * The version of this library, and of the data that it writes. Thread-safe.
 *
 * <p>The build writes the library's version into a resource. The manifest has it too, but a shaded
 * jar has the application's manifest, and {@link Package} does not read it on the module path.
 */
public final class EngineVersion {
  /** The library's version, such as {@code 0.1.0}, or "unknown" if its resource was removed. */
  public static final String RELEASE = readRelease();

  /** The schema version, which is the number of the SQL store's last migration script. */
  public static final int SCHEMA = 17;

  private static final System.Logger LOGGER = System.getLogger("io.orderingengine.version");

  private EngineVersion() {}

  /** Logs both versions. */
  public static void log(Level level) {
    LOGGER.log(level, "Ordering Engine " + RELEASE + ", schema version " + SCHEMA);
  }

  private static String readRelease() {
    try (InputStream in = EngineVersion.class.getResourceAsStream("version.txt")) {
      return in == null ? "unknown" : new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
