package io.orderingengine.spring.console.internal.page;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A cache of the last 1,000 form submissions that had an idempotency key. A duplicate submission
 * waits for the first request and shows its result, even if the engine command takes no key.
 * Correctness does not depend on this cache: on a cache miss, a duplicate is replayed by the engine
 * or rejected as stale. Thread-safe.
 */
public final class SubmissionCache {

  private static final int MAX_ENTRIES = 1_000;

  /**
   * The state shared by all requests that submit the same form with the same values. Access to the
   * fields is synchronized on this object.
   */
  public static final class Submission {

    /** The response to send for a duplicate submission, or null if no request has succeeded yet. */
    public @Nullable PageResponse repeat;

    /**
     * Whether a request failed with an unknown outcome, which means that its change might have been
     * stored.
     */
    public boolean isInDoubt;
  }

  /** The submissions by request digest, oldest first. Guarded by {@code this}. */
  private final Map<UUID, Submission> byDigest = new LinkedHashMap<>();

  public synchronized Submission of(PageContext context) {
    if (context.key().isEmpty()) {
      return new Submission();
    }
    Submission submission =
        byDigest.computeIfAbsent(
            digest(String.valueOf(context.operator()), context.parameters()),
            digest -> new Submission());
    if (byDigest.size() > MAX_ENTRIES) {
      byDigest.remove(byDigest.keySet().iterator().next());
    }
    return submission;
  }

  public static UUID digest(String prefix, Map<String, String> fields) {
    var request = new StringBuilder(prefix);
    new TreeMap<>(fields)
        .forEach((name, value) -> request.append('\0').append(name).append('\0').append(value));
    return UUID.nameUUIDFromBytes(request.toString().getBytes(StandardCharsets.UTF_8));
  }
}
