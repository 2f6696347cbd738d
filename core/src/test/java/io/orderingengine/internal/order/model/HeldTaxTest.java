package io.orderingengine.internal.order.model;

import static io.orderingengine.internal.order.model.TestOrder.BOWL;
import static io.orderingengine.internal.order.model.TestOrder.MUG;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.order.OrderTax;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.TaxBreakdown;
import io.orderingengine.order.TaxRates;
import io.orderingengine.order.TaxedAmount;
import io.orderingengine.value.Money;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class HeldTaxTest {
  /** Prices are often so small that rounding decides everything. */
  @Test
  void creditNotesOfAnySequenceGiveBackExactlyTheTaxOfEachRate() {
    for (int seed = 0; seed < 2_000; seed++) {
      var random = new Random(seed);
      int most = random.nextBoolean() ? 9 : 9_000;
      TaxRates rates =
          (random.nextBoolean() ? TaxRates.percentAdded(19) : TaxRates.percentIncluded(19))
              .percentFor(BOWL, random.nextInt(101));
      long fee = random.nextInt(most);
      var price = new CartPrice(2, rates);
      price.addFee(fee);
      price.addLine(MUG.value(), 1 + random.nextLong(most), 3, 0, 0);
      price.addLine(BOWL.value(), random.nextLong(most), 3, random.nextLong(most), 0);
      price.applyTax();
      TestOrder order =
          TestOrder.placedWithFee(
                  price.fee(),
                  TestOrder.line(MUG, 3, price.lines().get(0)),
                  TestOrder.line(BOWL, 3, price.lines().get(1)))
              .paidByCard();
      List<NoteAmounts> notes = refundAtRandom(order, random, most);
      notes.add(NoteAmounts.ofCancellation(order.facts(), new RefundParts(price.fee(), List.of())));

      OrderTax tax = HeldTax.of(order.facts().goods(), fee, rates, notes);

      assertThat(tax.order()).as("seed %s", seed).isEqualTo(price.tax());
      assertThat(tax.order().gross().amount()).as("seed %s", seed).isEqualTo(price.payment());
      List<TaxedAmount> parts = new ArrayList<>();
      for (NoteAmounts note : notes) {
        TaxBreakdown refund = tax.refunds().get(note.id());
        assertThat(refund.gross().amount()).as("seed %s", seed).isEqualTo(note.amount());
        parts.addAll(refund.rates());
      }
      assertThat(parts)
          .as("seed %s", seed)
          .allMatch(part -> part.net().amount() >= 0 && part.tax().amount() >= 0);
      assertThat(AmountsByRate.of(parts).list()).as("seed %s", seed).isEqualTo(tax.order().rates());
    }
  }

  private static List<NoteAmounts> refundAtRandom(TestOrder order, Random random, int most) {
    List<NoteAmounts> notes = new ArrayList<>();
    for (long id = 100; id < 106; id++) {
      Money amount = Money.of(1 + random.nextLong(most));
      ReturnedItem item = ReturnedItem.toStock(random.nextBoolean() ? MUG : BOWL, 1);
      TestOrder.Verb verb =
          switch (random.nextInt(4)) {
            case 0 -> o -> o.refund(amount);
            case 1 -> TestOrder.refundOf(item.keep(amount));
            default -> TestOrder.refundOf(item);
          };
      long before = order.facts().money().refunded();
      if (order.attempt(verb) == null) {
        notes.add(
            new NoteAmounts(
                id, order.facts().money().refunded() - before, 0, order.refundLines(), List.of()));
      }
    }
    return notes;
  }
}
