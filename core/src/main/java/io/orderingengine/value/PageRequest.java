package io.orderingengine.value;

import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.support.Require;
import io.orderingengine.support.Truncate;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A request for one page of a list. Lists are ordered by creation time, then by id. Start with
 * {@link #oldestFirst} or {@link #newestFirst} and continue with {@link Page#next()}. To continue
 * in a later web request, send the {@link #token()} to the client and parse it with {@link
 * #of(String)}.
 *
 * <p>Lists use keyset pagination: the last page is as fast as the first, and rows inserted between
 * requests do not shift the pages. Immutable.
 *
 * @param size the maximum number of items on the page, 1 to {@link #MAX_SIZE}
 * @param newestFirst whether the newest items come first
 * @param after the position after which the page starts, or null for the first page
 * @param runningTotal the running total at that position, which only the pages of a balance's
 *     statement pass on; otherwise null
 * @param totalStamp identifies the state of the balance for which the running total holds; null if
 *     it holds for good
 */
public record PageRequest(
    int size,
    boolean newestFirst,
    @Nullable Position after,
    @Nullable Money runningTotal,
    @Nullable Long totalStamp) {
  /** The maximum page size. */
  public static final int MAX_SIZE = 1_000;

  /** Creates a request. The size must be from 1 to {@link #MAX_SIZE}. */
  public PageRequest {
    Require.within(1, MAX_SIZE, "size", size);
    runningTotal = after == null ? null : runningTotal;
    totalStamp = runningTotal == null ? null : totalStamp;
  }

  /** Creates a request without a running total. */
  public PageRequest(int size, boolean newestFirst, @Nullable Position after) {
    this(size, newestFirst, after, null, null);
  }

  /** Returns a request for the first page, with the oldest items first. */
  public static PageRequest oldestFirst(int size) {
    return new PageRequest(size, false, null);
  }

  /** Returns a request for the first page, with the newest items first. */
  public static PageRequest newestFirst(int size) {
    return new PageRequest(size, true, null);
  }

  /**
   * Returns a request with the same size and direction for the page that starts after {@code last}.
   */
  public PageRequest after(Position last) {
    return new PageRequest(size, newestFirst, last);
  }

  /** Returns this request as a short, URL-safe token that {@link #of(String)} parses. */
  public String token() {
    String begin = (newestFirst ? "n" : "o") + size;
    String end =
        (runningTotal == null ? "" : "_t" + runningTotal)
            + (totalStamp == null ? "" : "_" + totalStamp);
    return after == null ? begin : begin + "_" + micros(after.createdAt()) + "_" + after.id() + end;
  }

  /**
   * Parses a {@link #token()}.
   *
   * @throws InvalidArgumentException if the token is invalid
   */
  public static PageRequest of(String token) {
    Require.present("token", token);
    try {
      PageRequest request = parsed(token);
      if (request.token().equals(token)) {
        return request;
      }
    } catch (RuntimeException notAToken) {
      // Falls through to the exception below.
    }
    throw new InvalidArgumentException(
        "token",
        token,
        "must come from PageRequest.token(), but was '" + Truncate.value(token) + "'");
  }

  private static PageRequest parsed(String token) {
    String[] parts = token.substring(1).split("_", 5);
    boolean newestFirst = token.charAt(0) == 'n';
    return new PageRequest(
        Integer.parseInt(parts[0]),
        newestFirst,
        parts.length == 1 ? null : new Position(time(parts[1]), Long.parseLong(parts[2])),
        parts.length >= 4 ? Money.of(parts[3].substring(1)) : null,
        parts.length == 5 ? Long.valueOf(parts[4]) : null);
  }

  private static long micros(Instant time) {
    return TimeUnit.MICROSECONDS.convert(Duration.between(Instant.EPOCH, time));
  }

  private static Instant time(String micros) {
    return Instant.EPOCH.plus(Long.parseLong(micros), ChronoUnit.MICROS);
  }
}
