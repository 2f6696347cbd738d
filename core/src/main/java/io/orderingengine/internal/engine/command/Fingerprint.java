package io.orderingengine.internal.engine.command;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/**
 * A canonical encoding of a command's arguments, used to detect an idempotency key that is reused
 * with different arguments. Each value has a type tag and each string a length prefix, so different
 * arguments never have equal encodings. The digest is stored, so the encoding must not change. Not
 * thread-safe.
 */
public final class Fingerprint {
  /** A digest per thread, because looking up the algorithm costs more than hashing. */
  private static final ThreadLocal<MessageDigest> SHA_256 =
      ThreadLocal.withInitial(Fingerprint::sha256);

  private final StringBuilder canonical = new StringBuilder(128);

  private Fingerprint() {}

  /** Returns the Base64-encoded SHA-256 digest of the command's kind and arguments. */
  static String digest(IdempotentCommand<?> command) {
    var fingerprint = new Fingerprint();
    command.describe(fingerprint.text(command.kind()));
    byte[] bytes = fingerprint.canonical.toString().getBytes(StandardCharsets.UTF_8);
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
