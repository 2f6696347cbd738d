package io.orderingengine.testing;

import io.orderingengine.OrderingEngine;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.order.Order;
import io.orderingengine.user.User;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.RejectedException;
import io.orderingengine.value.Rejection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A concurrency test: runs one call for each of several new users, all at once and each on its own
 * thread. Get one from {@link ShopFixtures#race(int)}. Immutable.
 *
 * <pre>{@code
 * RaceReport race = shop.race(40).run(buyer -> service.buy(buyer.id(), mug));
 * assertEquals(Map.of("OUT_OF_STOCK", 35), race.rejected());
 * }</pre>
 */
public final class Race {
  private final ShopFixtures shop;
  private final int users;

  /** Returns the code of an exception of the application that counts as a rejection. */
  private final Function<Exception, Optional<String>> ownCode;

  Race(ShopFixtures shop, int users, Function<Exception, Optional<String>> ownCode) {
    this.shop = shop;
    this.users = users;
    this.ownCode = ownCode;
  }

  /**
   * Returns a race that counts your own exceptions of this type as rejections. You can name several
   * types; the first that matches applies.
   *
   * @param code returns the code under which an exception is counted, such as {@code
   *     ShopException::errorCode}
   */
  public <X extends Exception> Race rejecting(Class<X> type, Function<? super X, ?> code) {
    Objects.requireNonNull(type, "type");
    Objects.requireNonNull(code, "code");
    return new Race(
        shop,
        users,
        thrown ->
            ownCode
                .apply(thrown)
                .or(
                    () ->
                        Optional.of(thrown)
                            .filter(type::isInstance)
                            .map(own -> String.valueOf(code.apply(type.cast(own))))));
  }

  /**
   * Registers the users, each with a balance of {@link ShopFixtures#BUYER_BALANCE}, and runs the
   * calls. Call this method outside any transaction.
   *
   * <p>A call may return an {@link Outcome}, any other value, or null. It counts as rejected if it
   * returns a rejected outcome, throws one of {@linkplain #rejecting your exceptions}, or throws a
   * {@link RejectedException}, even as the cause of another exception. A result such as {@code
   * false} or a future counts as accepted, and logs a warning.
   *
   * <p>Afterwards, {@link OrderingEngine#audit} must be clean. If all accepted calls have returned
   * orders, these must be stored, and the users must have no others. The same holds for issued
   * coupons.
   *
   * @throws AssertionError if a check fails, a call throws any other exception, or the calls do not
   *     all finish within a minute
   */
  public RaceReport run(ServiceCall<? extends @Nullable Object> call) {
    Objects.requireNonNull(call, "call");
    List<User> buyers = shop.buyers(users);
    var race =
        new ServiceRace<>(
            user -> accepted(call.call(user)),
            thrown -> ownCode.apply(thrown).or(() -> ServiceRace.rejectionCode(thrown)));
    var report = new RaceReport(race.run(buyers), race.rejected());
    warnOfDoubtfulResults(report);
    verify(buyers, report);
    return report;
  }

  private static void warnOfDoubtfulResults(RaceReport report) {
    List<Object> doubtful =
        report.values(Object.class).stream().filter(Race::mayHideRejection).toList();
    if (!doubtful.isEmpty()) {
      System.getLogger("io.orderingengine.testing")
          .log(
              System.Logger.Level.WARNING,
              "the race counts {0} calls as accepted that returned a value such as {1}; wait for"
                  + " the Outcome in your call, and return it or call orElseThrow()",
              doubtful.size(),
              doubtful.get(0));
    }
  }

  private static boolean mayHideRejection(Object value) {
    return Boolean.FALSE.equals(value)
        || Optional.empty().equals(value)
        || value instanceof Future
        || value instanceof CompletionStage
        || value instanceof Rejection
        || value instanceof Throwable;
  }

  /** Throws if the result is a rejected outcome. The optional is empty for a result of null. */
  private static Outcome<Optional<Object>> accepted(@Nullable Object result) {
    if (result instanceof Outcome<?> outcome) {
      outcome.orElseThrow();
      return outcome.map(Optional::<Object>of);
    }
    return Outcome.accepted(Optional.ofNullable(result));
  }

  private void verify(List<User> buyers, RaceReport report) {
    if (report.hasOnly(Order.class)) {
      new RaceVerifier(shop.engine(), buyers, report.values(Order.class)).check();
    } else if (report.hasOnly(IssuedCoupon.class)) {
      Set<UserId> ids = buyers.stream().map(User::id).collect(Collectors.toSet());
      RaceVerifier.checkCoupons(
          shop.engine(),
          buyers,
          report.values(IssuedCoupon.class).stream()
              .filter(coupon -> ids.contains(coupon.userId()))
              .toList());
    } else {
      RaceVerifier.checkAudit(shop.engine());
    }
  }
}
