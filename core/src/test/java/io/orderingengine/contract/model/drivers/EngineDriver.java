package io.orderingengine.contract.model.drivers;

import io.orderingengine.OrderingEngine;
import io.orderingengine.balance.Balance;
import io.orderingengine.balance.Balances;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.contract.model.Call;
import io.orderingengine.contract.model.RejectionFormatter;
import io.orderingengine.contract.model.ResultFormat;
import io.orderingengine.contract.model.drivers.EntityNumbers.Kind;
import io.orderingengine.contract.support.ContractClock;
import io.orderingengine.coupon.Coupon;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.Coupons;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Order;
import io.orderingengine.order.Refund;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.User;
import io.orderingengine.user.UserId;
import io.orderingengine.user.Users;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Executes {@link Call}s on the real engine, and formats the results as the model does. */
public final class EngineDriver {
  private final OrderingEngine engine;
  private final ContractClock clock;
  private final Instant start;
  private final EntityNumbers numbers;
  private final RejectionFormatter rejections;
  private final boolean verifiesResults;
  private final CatalogDriver catalog;
  private final PaymentDriver payments;
  private final RefundSendingDriver sending;
  private final UnpaidOrderDriver unpaid;
  private final StoredRowsDriver stored;

  /**
   * Creates a driver that has its own numbering of entities.
   *
   * @param verifiesResults whether to compare each returned value with a fresh lookup; must be
   *     false if another call can run between a call and its lookup
   */
  public EngineDriver(
      OrderingEngine engine, OrderingStore store, ContractClock clock, boolean verifiesResults) {
    this(engine, store, clock, verifiesResults, new EntityNumbers());
  }

  /**
   * Creates a driver that shares its numbering of entities with the drivers of other engines on the
   * same store.
   */
  public EngineDriver(
      OrderingEngine engine,
      OrderingStore store,
      ContractClock clock,
      boolean verifiesResults,
      EntityNumbers numbers) {
    this.numbers = numbers;
    rejections = new RejectionFormatter(numbers);
    this.engine = engine;
    this.clock = clock;
    this.verifiesResults = verifiesResults;
    start = clock.instant();
    catalog = new CatalogDriver(engine, numbers);
    payments = new PaymentDriver(engine, numbers);
    sending = new RefundSendingDriver(engine, store, clock, numbers);
    unpaid = new UnpaidOrderDriver(engine, clock, numbers);
    stored = new StoredRowsDriver(engine, store, clock, numbers);
  }

  public EntityNumbers numbers() {
    return numbers;
  }

  /**
   * Executes a call and returns a supplier of its formatted result. The suppliers must be invoked
   * in call order, because they assign numbers to newly created entities.
   */
  public Supplier<String> execute(Call call) {
    try {
      return dispatch(call, new OrderDriver(engine.orders(), numbers));
    } catch (IllegalArgumentException e) {
      return () -> ResultFormat.INVALID_ARGUMENT;
    }
  }

  private Supplier<String> dispatch(Call call, OrderDriver orders) {
    if (call instanceof Call.Register c) {
      return format(register(c), this::user);
    } else if (call instanceof Call.TopUp c) {
      return format(topUp(c), this::balance);
    } else if (call instanceof Call.Withdraw c) {
      return format(withdraw(c), this::balance);
    } else if (call instanceof Call.Transfer c) {
      return format(
          engine.balances().transfer(user(c.from()), user(c.to()), Money.of(c.amount()), c.key()),
          this::balance);
    } else if (call instanceof Call.AddProduct c) {
      return format(catalog.addProduct(c), this::product);
    } else if (call instanceof Call.AddOption c) {
      return format(catalog.addOption(c), this::option);
    } else if (call instanceof Call.ChangePrice c) {
      return format(catalog.changePrice(c), this::option);
    } else if (call instanceof Call.AdjustStock c) {
      return format(catalog.adjustStock(c), this::option);
    } else if (call instanceof Call.AdjustIncoming c) {
      return format(catalog.adjustIncoming(c), this::option);
    } else if (call instanceof Call.SetStockLevel c) {
      return format(catalog.setStockLevel(c));
    } else if (call instanceof Call.FindWaiting c) {
      return format(catalog.findWaiting(c));
    } else if (call instanceof Call.SetStock c) {
      return format(catalog.setStock(c), this::option);
    } else if (call instanceof Call.SetOnSale c) {
      return format(catalog.setForSale(c), this::option);
    } else if (call instanceof Call.Rename c) {
      return format(catalog.rename(c), this::product);
    } else if (call instanceof Call.Limit c) {
      return format(
          catalog.limit(c), options -> options.stream().map(this::option).toList().get(0));
    } else if (call instanceof Call.ChangeUser c) {
      return format(engine.users().change(user(c.user()), c.name(), c.email()), this::user);
    } else if (call instanceof Call.Erase c) {
      return format(engine.users().erase(user(c.user())), this::user);
    } else if (call instanceof Call.CreateCoupon c) {
      return format(createCoupon(c), this::coupon);
    } else if (call instanceof Call.Extend c) {
      return format(extend(c), this::coupon);
    } else if (call instanceof Call.StopIssuing c) {
      return format(engine.coupons().stopIssuing(coupon(c.coupon())), this::coupon);
    } else if (call instanceof Call.Stop c) {
      return format(engine.coupons().stop(coupon(c.coupon())), this::coupon);
    } else if (call instanceof Call.ChangeEnd c) {
      Instant end = start.plusSeconds(c.usableUntil());
      return format(engine.coupons().changeEnd(coupon(c.coupon()), end), this::coupon);
    } else if (call instanceof Call.RenameCoupon c) {
      return format(engine.coupons().rename(coupon(c.coupon()), c.name()), this::coupon);
    } else if (call instanceof Call.Issue c) {
      return format(issue(c), this::issued);
    } else if (call instanceof Call.Order c) {
      return format(orders.order(c), this::order);
    } else if (call instanceof Call.Claim c) {
      return format(orders.claim(c), this::order);
    } else if (call instanceof Call.OnCheckout c) {
      return new CheckoutDriver(engine.orders(), numbers, rejections, this::order).execute(c);
    } else if (call instanceof Call.OnDebt c) {
      return new DebtDriver(engine, numbers, start).execute(c, this::order);
    } else if (call instanceof Call.OnDispatch c) {
      return new DispatchDriver(engine.orders(), numbers, rejections).execute(c, this::order);
    } else if (call instanceof Call.Exchange c) {
      return format(orders.exchange(c), this::order);
    } else if (call instanceof Call.AsCredit c) {
      return dispatch(c.refund(), new OrderDriver(engine.orders().asStoreCredit(), numbers));
    } else if (call instanceof Call.Pay c) {
      return format(orders.pay(c), this::order);
    } else if (call instanceof Call.PayFromBalance c) {
      return format(orders.pay(c), this::order);
    } else if (call instanceof Call.AcceptUnpaid c) {
      return format(orders.acceptUnpaid(c), this::order);
    } else if (call instanceof Call.ReceiveAmountDue c) {
      return format(payments.receive(c), this::order);
    } else if (call instanceof Call.Refund c) {
      return format(orders.refund(c), this::refund);
    } else if (call instanceof Call.GrantRefund c) {
      return format(orders.refund(c), this::refund);
    } else if (call instanceof Call.FindRefundable c) {
      return format(orders.refundable(c));
    } else if (call instanceof Call.RefundMoney c) {
      return format(orders.refund(c), this::refund);
    } else if (call instanceof Call.Cancel c) {
      return format(orders.cancel(c), this::order);
    } else if (call instanceof Call.Waive c) {
      return format(orders.waive(c), this::refund);
    } else if (call instanceof Call.ReturnAllUnpaid c) {
      return format(orders.returnAllUnpaid(c), this::order);
    } else if (call instanceof Call.ChangeExternalId c) {
      return changeExternalId(c);
    } else if (call instanceof Call.Ship c) {
      return format(orders.ship(c), this::order);
    } else if (call instanceof Call.ReturnCoupon c) {
      return format(orders.returnCoupon(c), this::order);
    } else if (call instanceof Call.ShareRefunds) {
      return () -> ResultFormat.NOTHING;
    } else if (call instanceof Call.OnSending c) {
      return format(sending.execute(c));
    } else if (call instanceof Call.RecordEvent c) {
      return format(payments.record(c), this::order);
    } else if (call instanceof Call.CorrectPayment c) {
      return format(payments.correct(c), this::order);
    } else if (call instanceof Call.RecordTransfer c) {
      return format(payments.transfer(c), this::order);
    } else if (call instanceof Call.FindTransfers c) {
      return format(payments.transfers(c));
    } else if (call instanceof Call.FindPendingRefunds) {
      return format(payments.due());
    } else if (call instanceof Call.OnRows c) {
      return format(stored.execute(c));
    } else if (call instanceof Call.FindAmounts c) {
      return format(payments.money(c));
    } else if (call instanceof Call.Expire) {
      return format(unpaid.expire());
    } else if (call instanceof Call.ChangeCoupon c) {
      return format(unpaid.change(c), this::order);
    } else if (call instanceof Call.ChangeDeadline c) {
      return format(unpaid.change(c), this::order);
    } else if (call instanceof Call.OpenPayment c) {
      return format(unpaid.open(c), unpaid::openPayments);
    } else if (call instanceof Call.ClosePayment c) {
      return format(unpaid.close(c), unpaid::openPayments);
    } else if (call instanceof Call.UseCloser c) {
      return format(unpaid.use(c));
    } else if (call instanceof Call.FindByKey c) {
      Optional<Order> found = engine.orders().forUser(user(c.user())).findByKey(c.key());
      return () -> found.map(this::order).orElse(ResultFormat.NOTHING);
    }
    clock.advance(Duration.ofSeconds(((Call.AdvanceClock) call).seconds()));
    return () -> ResultFormat.NOTHING;
  }

  private <T> Supplier<String> format(Outcome<T> outcome, Function<T, String> accepted) {
    return () -> outcome.fold(accepted, rejections::text);
  }

  private static Supplier<String> format(String answer) {
    return () -> answer;
  }

  // The methods below format results. They also check that each returned entity equals the result
  // of looking it up again by id.

  private <T> String verified(String answer, T returned, Supplier<Optional<T>> find) {
    if (!verifiesResults) {
      return answer;
    }
    Optional<T> found = find.get();
    return found.filter(returned::equals).isPresent()
        ? answer
        : answer + " told " + returned + " kept " + found;
  }

  private String user(User user) {
    long number = numbers.register(Kind.USER, user.id().value());
    return verified(ResultFormat.line("user", number), user, () -> engine.users().find(user.id()));
  }

  private String balance(Balance balance) {
    long number = numbers.number(Kind.USER, balance.userId().value());
    return verified(
        ResultFormat.line("user", number), balance, () -> engine.balances().find(balance.userId()));
  }

  private String product(Product product) {
    long number = numbers.register(Kind.PRODUCT, product.id().value());
    product.options().forEach(this::note);
    return verified(
        ResultFormat.line("product", number), product, () -> engine.catalog().find(product.id()));
  }

  private long note(ProductOption option) {
    long number = numbers.register(Kind.OPTION, option.id().value());
    if (option.perCustomer() != null) {
      numbers.markLimited(number);
    }
    return number;
  }

  private String option(ProductOption option) {
    long number = note(option);
    return verified(
        ResultFormat.line("option", number),
        option,
        () -> engine.catalog().findOption(option.id()));
  }

  private String coupon(Coupon coupon) {
    long number = numbers.register(Kind.COUPON, coupon.id().value());
    return verified(
        ResultFormat.line("coupon", number), coupon, () -> engine.coupons().find(coupon.id()));
  }

  private String issued(IssuedCoupon issued) {
    long number = numbers.register(Kind.ISSUED, issued.id().value());
    return verified(
        ResultFormat.line("issued", number),
        issued,
        () -> engine.coupons().findIssued(issued.id()));
  }

  private String order(Order order) {
    if (order.issuedCouponId() != null) {
      numbers.register(Kind.ISSUED, order.issuedCouponId().value());
    }
    long number = numbers.register(Kind.ORDER, order.id().value());
    return verified(
        ResultFormat.line("order", number), order, () -> engine.orders().find(order.id()));
  }

  private String refund(Refund refund) {
    long order = numbers.number(Kind.ORDER, refund.orderId().value());
    return ResultFormat.line(
        "refund",
        order,
        refund.amount(),
        refund.reference(),
        refund.toBalance(),
        refund.deducted(),
        refund.alreadyReturned());
  }

  // The methods below call the engine.

  static <T> Outcome<T> keyed(
      String key, Supplier<Outcome<T>> call, Function<String, Outcome<T>> keyed) {
    return key == null ? call.get() : keyed.apply(key);
  }

  private Outcome<User> register(Call.Register c) {
    NewUser named = NewUser.named(c.name()).openingBalance(Money.of(c.opening()));
    NewUser user = c.externalId() == null ? named : named.externalId(c.externalId());
    Users users = engine.users();
    return keyed(c.key(), () -> users.register(user), key -> users.register(user, key));
  }

  private Outcome<Balance> topUp(Call.TopUp c) {
    UserId user = user(c.user());
    Money amount = Money.of(c.amount());
    Balances balances = engine.balances();
    return keyed(
        c.key(), () -> balances.topUp(user, amount), key -> balances.topUp(user, amount, key));
  }

  private Outcome<Balance> withdraw(Call.Withdraw c) {
    UserId user = user(c.user());
    Money amount = Money.of(c.amount());
    Balances balances = engine.balances();
    return keyed(
        c.key(),
        () -> balances.withdraw(user, amount),
        key -> balances.withdraw(user, amount, key));
  }

  private Supplier<String> changeExternalId(Call.ChangeExternalId c) {
    return switch (c.kind()) {
      case PRODUCT -> format(catalog.changeExternalId(c), this::product);
      case OPTION -> format(catalog.changeOptionExternalId(c), this::option);
      default ->
          format(
              engine.coupons().changeExternalId(coupon(c.number()), c.externalId()), this::coupon);
    };
  }

  private Outcome<Coupon> createCoupon(Call.CreateCoupon c) {
    NewCoupon made = coupon(c.terms(), c.quantity());
    Call.Scope scope = c.terms().scope();
    if (scope != null) {
      List<ProductId> listed = List.of(ProductId.of(numbers.id(Kind.PRODUCT, scope.product())));
      made = scope.isExcluded() ? made.exceptProducts(listed) : made.forProducts(listed);
    }
    made = c.validSeconds() == 0 ? made : made.validFor(Duration.ofSeconds(c.validSeconds()));
    made = c.openFrom() == null ? made : made.issueFrom(start.plusSeconds(c.openFrom()));
    made = c.openUntil() == null ? made : made.issueUntil(start.plusSeconds(c.openUntil()));
    made = c.usableUntil() == null ? made : made.usableUntil(start.plusSeconds(c.usableUntil()));
    NewCoupon coupon = c.externalId() == null ? made : made.externalId(c.externalId());
    Coupons coupons = engine.coupons();
    return keyed(c.key(), () -> coupons.create(coupon), key -> coupons.create(coupon, key));
  }

  private static NewCoupon coupon(Call.Terms terms, long quantity) {
    NewCoupon coupon =
        terms.isPercent()
            ? NewCoupon.percent((int) Math.min(terms.discount(), Integer.MAX_VALUE), quantity)
            : NewCoupon.of(Money.of(terms.discount()), quantity);
    coupon = terms.atMost() == null ? coupon : coupon.atMost(Money.of(terms.atMost()));
    return terms.minimum() == 0 ? coupon : coupon.minimumOrder(Money.of(terms.minimum()));
  }

  private Outcome<Coupon> extend(Call.Extend c) {
    CouponId coupon = coupon(c.coupon());
    Coupons coupons = engine.coupons();
    return keyed(
        c.key(),
        () -> coupons.addQuantity(coupon, c.coupons()),
        key -> coupons.addQuantity(coupon, c.coupons(), key));
  }

  private Outcome<IssuedCoupon> issue(Call.Issue c) {
    CouponId coupon = coupon(c.coupon());
    UserId user = user(c.user());
    Coupons coupons = engine.coupons();
    return keyed(
        c.key(), () -> coupons.issue(coupon, user), key -> coupons.issue(coupon, user, key));
  }

  private CouponId coupon(long number) {
    return CouponId.of(numbers.id(Kind.COUPON, number));
  }

  private UserId user(long number) {
    return UserId.of(numbers.id(Kind.USER, number));
  }
}
