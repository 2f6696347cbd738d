package io.orderingengine.internal.command;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/**
 * The arguments of a command in canonical form: in a fixed order, each with its type, and texts
 * with their length, so that different arguments never look alike. Its digest is stored, so the
 * form must not change. Not thread-safe.
 */
public final class Fingerprint {
  /** One per thread, because looking up the algorithm costs more than running it. */
  private static final ThreadLocal<MessageDigest> SHA_256 =
      ThreadLocal.withInitial(Fingerprint::sha256);

  private final StringBuilder canonical = new StringBuilder(128);

  private Fingerprint() {}

  /** The SHA-256 of a command's content, in Base64. */
  static String digest(RepeatableCommand<?> command) {
    var content = new Fingerprint();
    command.describe(content.text(command.kind()));
    byte[] bytes = content.canonical.toString().getBytes(StandardCharsets.UTF_8);
    return Base64.getEncoder().withoutPadding().encodeToString(SHA_256.get().digest(bytes));
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }

  public Fingerprint number(long value) {
    canonical.append('n').append(value).append(';');
    return this;
  }

  public Fingerprint number(@Nullable Long value) {
    return value == null ? none() : number(value.longValue());
  }

  public Fingerprint flag(boolean value) {
    canonical.append(value ? "t;" : "f;");
    return this;
  }

  public Fingerprint text(@Nullable String value) {
    if (value == null) {
      return none();
    }
    canonical.append('s').append(value.length()).append(':').append(value).append(';');
    return this;
  }

  public Fingerprint time(@Nullable Instant value) {
    return value == null ? none() : text(value.toString());
  }

  private Fingerprint none() {
    canonical.append("-;");
    return this;
  }
}
