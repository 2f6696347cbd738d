package io.orderingengine.spring.console;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The last thousand forms with an idempotency key that this process has received. A repeat waits
 * for the first request and shows its result, even if the engine's command takes no key. Safety
 * does not depend on this memory: elsewhere, a repeat is replayed by the engine or is stale.
 * Thread-safe.
 */
final class Submissions {

  private static final int KEPT = 1_000;

  /** The requests that sent one form with the same values. Its own monitor guards the fields. */
  static final class Submission {

    /** The response to a repeat, or null until a request has succeeded. */
    @Nullable Reply repeat;

    /** Whether a request has failed in a way that may have stored the change. */
    boolean isInDoubt;
  }

  /** Guarded by this. Oldest first. */
  private final Map<UUID, Submission> byDigest = new LinkedHashMap<>();

  synchronized Submission of(PageContext context) {
    if (context.key().isEmpty()) {
      return new Submission();
    }
    Submission submission = byDigest.computeIfAbsent(digest(context), digest -> new Submission());
    if (byDigest.size() > KEPT) {
      byDigest.remove(byDigest.keySet().iterator().next());
    }
    return submission;
  }

  private static UUID digest(PageContext context) {
    var request = new StringBuilder(String.valueOf(context.operator()));
    new TreeMap<>(context.parameters())
        .forEach((name, value) -> request.append('\0').append(name).append('\0').append(value));
    return UUID.nameUUIDFromBytes(request.toString().getBytes(StandardCharsets.UTF_8));
  }
}
