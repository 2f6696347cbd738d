package io.orderingengine.contract.books.trade;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.books.ExpectedInvoice;
import io.orderingengine.contract.books.ExpectedWriteOff;
import io.orderingengine.contract.books.ShopFacade;
import io.orderingengine.contract.books.ShopFacade.Voucher;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.user.UserId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The books of one order in {@link RandomTrade}. No amount comes from the engine. */
public final class TradedOrder {
  static final class Line {
    final ProductOptionId option;
    private final long quantity;
    private final long value;
    private final long discount;
    public long toShip;
    long withCustomer;

    Line(ProductOptionId option, long quantity, long value, long discount) {
      this.option = option;
      this.quantity = quantity;
      this.value = value;
      this.discount = discount;
      toShip = quantity;
    }

    long units(boolean isShipped) {
      return isShipped ? withCustomer : toShip;
    }

    public void ship(long units) {
      toShip -= units;
      withCustomer += units;
    }

    private long valueGivenUp() {
      long units = quantity - toShip - withCustomer;
      return value * units / quantity - discount * units / quantity;
    }
  }

  public final OrderId id;
  public final UserId user;
  private final ExpectedInvoice invoice;
  long price;
  long points;
  final List<Line> lines = new ArrayList<>();

  /** Whether there was a shipment, even if it was voided. */
  boolean isInvoiced;

  /** The units of each shipment that was not voided, by shipment id. */
  final TreeMap<Long, Map<Line, Long>> parcels = new TreeMap<>();

  public boolean isAccepted;
  boolean isPaid;
  boolean isCancelled;

  /** Whether the order has the shop's limited coupon. */
  boolean hasCoupon;

  boolean hasClaimedCoupon;
  final List<TradedCard> cards = new ArrayList<>();
  public final ExpectedWriteOff writeOff = new ExpectedWriteOff();

  /** Whether the order was written off while it was unpaid. */
  boolean countsReceipts;

  /** Whether only granted refunds have been pending: no overpayment, dispute or failure. */
  boolean isPlain = true;

  long sentToBank;
  long credited;
  long waived;

  /** The amount collected from the balance for chargebacks and double refunds. */
  public long collected;

  private long returned;
  private long goodwill;
  private long returnFees;

  TradedOrder(OrderId id, ShopFacade.Cart cart) {
    this.id = id;
    user = UserId.of(cart.user());
    invoice = new ExpectedInvoice(cart);
    points = cart.points();
    cards.add(new TradedCard("card " + id));
    apply(cart.coupon());
  }

  /** Sets the coupon of an order that awaits payment, and refunds the points above its price. */
  void apply(Voucher coupon) {
    invoice.apply(coupon);
    price = invoice.amount();
    points = Math.min(points, price);
    lines.clear();
    for (ExpectedInvoice.Item item : invoice.items) {
      ShopFacade.Line line = item.line;
      long value = line.price() * line.units() + line.charge();
      lines.add(new Line(ProductOptionId.of(line.option()), line.units(), value, item.discount));
    }
  }

  /** Returns the amount that would be due with another coupon. */
  long dueWith(Voucher coupon) {
    var other = new ExpectedInvoice(invoice.cart);
    other.apply(coupon);
    return Math.max(0, due() + other.amount() - price);
  }

  boolean mayChangeCoupon() {
    return !isCancelled && !isConfirmed() && received() == 0 && granted() == 0;
  }

  public TradedCard card(int index) {
    if (index == cards.size()) {
      cards.add(new TradedCard("card " + id + "/" + index));
    }
    return cards.get(index);
  }

  long unitsToShip() {
    return isCancelled ? 0 : lines.stream().mapToLong(line -> line.toShip).sum();
  }

  long units(ProductOptionId option, boolean isShipped) {
    return isCancelled
        ? 0
        : lines.stream()
            .filter(line -> line.option.equals(option))
            .mapToLong(line -> line.units(isShipped))
            .sum();
  }

  boolean hasUnits() {
    return lines.stream().anyMatch(line -> line.toShip + line.withCustomer > 0);
  }

  /** Removes units, the latest replacement first, and returns each part as a line of an option. */
  List<Line> take(ReturnedItem item, ProductOptionId replacement) {
    boolean isShipped = item.origin() == ReturnedItem.Origin.FROM_CUSTOMER;
    List<Line> parts = new ArrayList<>();
    long left = item.quantity();
    for (int i = lines.size() - 1; left > 0; i--) {
      Line line = lines.get(i);
      long units = Math.min(left, line.units(isShipped));
      if (units > 0 && line.option.equals(item.optionId())) {
        long before = line.valueGivenUp();
        line.withCustomer -= isShipped ? units : 0;
        line.toShip -= isShipped ? 0 : units;
        parts.add(new Line(replacement, units, line.valueGivenUp() - before, 0));
        left -= units;
      }
    }
    return parts;
  }

  void giveBack(ReturnedItem item) {
    long before = granted();
    returned += take(item, item.optionId()).stream().mapToLong(part -> part.value).sum();
    returnFees += Math.min(item.kept().amount(), granted() - before);
  }

  void grant(long amount) {
    waived += Math.min(amount, unpaidPrice());
    long fees = Math.min(returnFees, amount);
    returnFees -= fees;
    goodwill += amount - fees;
  }

  public void ship(long shipment, ProductOptionId option, long units) {
    isInvoiced = true;
    Map<Line, Long> parcel = parcels.computeIfAbsent(shipment, any -> new HashMap<>());
    long left = units;
    for (Line line : lines) {
      if (line.option.equals(option)) {
        long part = Math.min(left, line.toShip);
        line.ship(part);
        parcel.put(line, part);
        left -= part;
      }
    }
  }

  public void collect(long amount) {
    long ofPrice = Math.min(amount, unpaidPrice());
    points += ofPrice;
    collected += amount - ofPrice;
  }

  /** Credits collected money that is no longer due to the balance, and returns its amount. */
  long release() {
    long needless = Math.max(owed(), collected - disputed() - refundedTwice());
    long released = Math.min(collected, needless);
    collected -= released;
    return released;
  }

  /** Ends the wait for payment if nothing is left of the price. */
  void settle() {
    isPlain &= isPaid || granted() == waived;
    if (isUnpaid() && unpaidPrice() == 0) {
      isCancelled = !hasUnits() && granted() == price && !hasReceivedMoney();
      isPaid = !isCancelled;
    }
    isPlain &= received() + points <= price - waived && returned + goodwill == granted();
    isPlain &= cards.stream().allMatch(card -> card.held() == card.received);
    isPlain &= !isCancelled || parcels.isEmpty();
  }

  private boolean hasReceivedMoney() {
    return onCard() > 0 || credited > 0 || sentToBank > 0;
  }

  boolean isUnpaid() {
    return !isPaid && !isCancelled;
  }

  boolean wasSale() {
    return isPaid || countsReceipts;
  }

  /** Returns the part of the amount due that a waiver can remove. */
  long unpaidPrice() {
    return isUnpaid() ? Math.min(due(), price - granted() - pointsHeld()) : 0;
  }

  boolean isConfirmed() {
    return !isCancelled && (isPaid || isAccepted);
  }

  boolean mayShip() {
    return isConfirmed() && !(isPaid && due() > 0 && disputed() > 0);
  }

  long granted() {
    return isCancelled ? price : Math.min(price, returned + goodwill) - returnFees;
  }

  long pointsHeld() {
    return Math.min(points, price - granted());
  }

  private long received() {
    return cards.stream().mapToLong(card -> card.received).sum();
  }

  public long disputed() {
    return cards.stream().mapToLong(card -> card.disputed).sum();
  }

  long onCard() {
    return cards.stream().mapToLong(TradedCard::held).sum();
  }

  /** Returns what the customer has lost on her balance, her cards and her bank account. */
  long paidByCustomer() {
    return pointsHeld() + collected - credited + onCard() - sentToBank;
  }

  /** Returns how much all refunds of provider money exceed what the provider has received. */
  long refundedTwice() {
    return Math.max(0, credited + sentToBank - onCard() - disputed());
  }

  private long surplus() {
    return paidByCustomer() - (price - granted());
  }

  long owed() {
    return Math.max(0, surplus());
  }

  long due() {
    long debts = disputed() + refundedTwice() - collected;
    return Math.max(0, isPaid ? Math.min(debts, -surplus()) : -surplus());
  }

  long writtenOff() {
    return writeOff.covered(due(), isUnpaid());
  }

  long outstanding() {
    return due() - writtenOff();
  }

  long net() {
    return wasSale() ? paidByCustomer() - owed() : Math.min(0, paidByCustomer() - pointsHeld());
  }
}
