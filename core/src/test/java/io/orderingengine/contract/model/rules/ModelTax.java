package io.orderingengine.contract.model.rules;

import io.orderingengine.contract.model.Call;
import io.orderingengine.contract.model.ResultFormat;
import io.orderingengine.contract.model.rules.ExchangeRules.Part;
import io.orderingengine.contract.model.rules.ModelState.Item;
import io.orderingengine.contract.model.rules.ModelState.Order;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;

/** The model's rules for the tax of one order and of its credit notes. */
public final class ModelTax {
  private static final BigDecimal HUNDRED = BigDecimal.valueOf(100);

  public final Call.Rates rates;
  private final Order order;

  /** The ordered items, followed by the fee. */
  private final List<Taxed> lines = new ArrayList<>();

  /** For each item of the order, the index of the ordered item that it is or replaces. */
  private final List<Integer> origins = new ArrayList<>();

  private final Map<Integer, Long> refundedUnits = new HashMap<>();

  /** The reductions of each ordered item that no return has deducted yet. */
  private final Map<Integer, Taxed> reduced = new HashMap<>();

  private Taxed remainingFee;
  private final Map<BigDecimal, Taxed> held;
  private final List<List<Taxed>> notes = new ArrayList<>();

  /** An amount, and the tax that it includes. */
  public record Taxed(BigDecimal percent, long gross, long tax) {
    public Taxed {
      percent = percent.stripTrailingZeros();
    }

    Taxed plus(Taxed other) {
      return new Taxed(percent, gross + other.gross, tax + other.tax);
    }

    Taxed minus(Taxed other) {
      return new Taxed(percent, gross - other.gross, tax - other.tax);
    }

    /** Returns a part of this amount, with its share of the tax rounded half up. */
    Taxed part(long amount) {
      BigDecimal share =
          BigDecimal.valueOf(tax)
              .multiply(BigDecimal.valueOf(amount))
              .divide(BigDecimal.valueOf(Math.max(1, gross)), 0, RoundingMode.HALF_UP);
      return new Taxed(percent, amount, share.longValueExact());
    }
  }

  /** Taxes an order after its discounts. Added tax raises the order's amounts. */
  public ModelTax(Order order, Call.Rates rates) {
    this.order = order;
    this.rates = rates;
    for (Item item : order.items) {
      origins.add(lines.size());
      lines.add(
          new Taxed(
              rates.of(item.option().id), item.returned(item.quantity()).longValueExact(), 0));
    }
    lines.add(new Taxed(rates.ofFee(), order.fee, 0));
    byRate(lines).values().forEach(this::roundAndSplit);
    held = byRate(lines);
    remainingFee = fee();
    if (!rates.isIncluded()) {
      order.items =
          origins.stream().map(i -> order.items.get(i).withCharge(lines.get(i).tax)).toList();
      order.fee = fee().gross;
      order.total += lines.stream().mapToLong(Taxed::tax).sum();
    }
  }

  private void roundAndSplit(Taxed sum) {
    BigDecimal percent = sum.percent;
    long tax =
        BigDecimal.valueOf(sum.gross)
            .multiply(percent)
            .divide(rates.isIncluded() ? HUNDRED.add(percent) : HUNDRED, 0, rates.rounding())
            .longValueExact();
    List<Integer> ranked = new ArrayList<>(origins);
    ranked.sort(Comparator.comparingLong(i -> order.items.get(i).option().id));
    ranked.add(origins.size()); // the lowest option wins a tie, and the fee comes last
    long[] bases =
        ranked.stream()
            .map(lines::get)
            .mapToLong(line -> line.percent.compareTo(percent) == 0 ? line.gross : 0)
            .toArray();
    long[] shares = CartRules.shares(bases, tax, sum.gross);
    for (int i = 0; i < shares.length; i++) {
      var share = new Taxed(percent, rates.isIncluded() ? 0 : shares[i], shares[i]);
      lines.set(ranked.get(i), lines.get(ranked.get(i)).plus(share));
    }
  }

  /** Gives the order's next item the rate of the item that it replaces. */
  void replace(Item item) {
    origins.add(origin(item));
  }

  void cancel(long amount) {
    refund(
        amount,
        order.items.stream().map(this::remaining).toList(),
        Map.of(),
        Map.of(),
        fee().gross - order.refundedFee);
  }

  private Part remaining(Item item) {
    return new Part(
        item, ExchangeRules.left(order, item), order.remainingValue(item), order.reduction(item));
  }

  /**
   * Adds a credit note. Its amount pays for the units, the reductions and the fee, and the rest is
   * split.
   */
  void refund(
      long amount, List<Part> parts, Map<Item, Long> kept, Map<Item, Long> reductions, long fee) {
    List<Taxed> note = new ArrayList<>();
    long left = amount;
    for (Item item : order.items) {
      List<Part> own = parts.stream().filter(part -> part.item().equals(item)).toList();
      Taxed units = nextUnits(item, own).minus(deduct(item, own));
      left -= take(units, Math.min(left, units.gross - kept.getOrDefault(item, 0L)), note).gross;
    }
    for (Item item : order.items) {
      long reduction = reductions.getOrDefault(item, 0L);
      if (reduction > 0) {
        left -= take(reduce(item, reduction), reduction, note).gross;
      }
    }
    Taxed ofFee = take(remainingFee, Math.min(left, fee), note);
    remainingFee = remainingFee.minus(ofFee);
    left -= ofFee.gross;
    List<Taxed> rest = List.copyOf(held.values());
    long[] weights = rest.stream().mapToLong(Taxed::gross).toArray();
    long[] shares = CartRules.shares(weights, left, Arrays.stream(weights).sum());
    for (int i = 0; i < shares.length; i++) {
      take(rest.get(i), shares[i], note);
    }
    notes.add(sums(note));
  }

  /** Returns a new reduction, whose tax is rounded on the sum of the item's reductions. */
  private Taxed reduce(Item item, long amount) {
    Taxed before = reduction(item);
    reduced.put(origin(item), lines.get(origin(item)).part(before.gross + amount));
    return reduction(item).minus(before);
  }

  /** Removes the share of returned units from an item's reductions, and returns that share. */
  private Taxed deduct(Item item, List<Part> parts) {
    Taxed share = reduction(item).part(parts.stream().mapToLong(Part::reduction).sum());
    reduced.put(origin(item), reduction(item).minus(share));
    return share;
  }

  private Taxed reduction(Item item) {
    return reduced.getOrDefault(origin(item), lines.get(origin(item)).part(0));
  }

  /**
   * Counts units as refunded, and returns their value with their own tax. Added tax is the refund
   * line's charge, which takes the rounding of an exchange unless the discount is larger.
   */
  private Taxed nextUnits(Item item, List<Part> parts) {
    long units = parts.stream().mapToLong(Part::units).sum();
    long value = parts.stream().mapToLong(Part::value).sum();
    Item ordered = order.items.get(origin(item));
    Taxed line = lines.get(origin(item));
    long after = refundedUnits.merge(origin(item), units, Long::sum);
    LongUnaryOperator share =
        all -> ordered.part(all, after).subtract(ordered.part(all, after - units)).longValueExact();
    long tax =
        rates.isIncluded() || ordered.share() > line.tax
            ? share.applyAsLong(line.tax)
            : value - ordered.unitPrice() * units + share.applyAsLong(ordered.share());
    return new Taxed(line.percent, value, tax);
  }

  /** Moves a part of an amount to a note, as far as its rate holds money, and returns that part. */
  private Taxed take(Taxed whole, long wanted, List<Taxed> note) {
    Taxed left = held.get(whole.percent);
    long gross = Math.min(wanted, left.gross);
    long own = whole.part(gross).tax;
    long least = Math.max(0, left.tax - (left.gross - gross));
    long tax = Math.max(least, Math.min(own, Math.min(gross, left.tax)));
    var taken = new Taxed(whole.percent, gross, tax);
    held.put(whole.percent, left.minus(taken));
    note.add(taken);
    return taken;
  }

  /** Formats the order's breakdown, followed by the sums of each credit note. */
  String format() {
    List<Taxed> items = new ArrayList<>(lines.subList(0, lines.size() - 1));
    origins.stream()
        .skip(items.size())
        .forEach(i -> items.add(new Taxed(lines.get(i).percent, 0, 0)));
    return ResultFormat.line("tax", rates.isIncluded(), items, fee().tax, sums(lines), notes);
  }

  private int origin(Item item) {
    return origins.get(order.items.indexOf(item));
  }

  private Taxed fee() {
    return lines.get(lines.size() - 1);
  }

  private static List<Taxed> sums(List<Taxed> amounts) {
    return byRate(amounts).values().stream().filter(sum -> sum.gross != 0).toList();
  }

  private static Map<BigDecimal, Taxed> byRate(List<Taxed> amounts) {
    Map<BigDecimal, Taxed> sums = new TreeMap<>();
    amounts.forEach(amount -> sums.merge(amount.percent, amount, Taxed::plus));
    return sums;
  }
}
