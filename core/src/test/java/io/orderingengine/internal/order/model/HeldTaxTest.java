package io.orderingengine.internal.order.model;

import static io.orderingengine.internal.order.model.TestOrder.BOWL;
import static io.orderingengine.internal.order.model.TestOrder.MUG;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.order.NewEdit;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.TaxBreakdown;
import io.orderingengine.order.TaxRates;
import io.orderingengine.order.TaxedAmount;
import io.orderingengine.value.Money;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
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
      notes.add(NoteAmounts.ofCancellation(order.facts(), order.parts()));

      OrderTax tax = HeldTax.of(order.facts().goods(), fee, rates, notes, List.of());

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

  @Test
  void cancellationGivesBackTheTaxOfAnEditToo() {
    TaxRates rates = TaxRates.percentIncluded(25).percentFor(BOWL, 10);
    var bowl =
        new Line(
            220,
            BOWL.value(),
            new Line.Price(1_100, 0, 0, 0),
            new Units(1, 0, 0, 0, 0),
            TestOrder.NOW);
    var draft =
        new Editing.Draft(
            new EditPlan(1, List.of(bowl), 250, List.of()), new RefundParts(500, List.of()));
    TestOrder order =
        TestOrder.placedWithFee(500, TestOrder.mugs(1))
            .paidByCard()
            .accepts(
                o -> o.editing().begin(draft, NewEdit.empty().fromBalance(), TestOrder.DEADLINE));
    var addition =
        new HeldTax.Addition(
            List.of(bowl.id()),
            rates.applyTo(Map.of(BOWL, Money.of(1_100)), Money.of(250)),
            Set.of());
    NoteAmounts note = NoteAmounts.ofCancellation(order.facts(), new RefundParts(750, List.of()));

    OrderTax tax = HeldTax.of(order.facts().goods(), 500, rates, List.of(note), List.of(addition));

    assertThat(List.of(tax.order(), tax.refunds().get(note.id())))
        .allSatisfy(
            each -> {
              assertThat(each.lines()).map(line -> line.tax().amount()).containsExactly(200L, 100L);
              assertThat(each.fee().tax()).isEqualTo(Money.of(150));
              assertThat(each.gross()).isEqualTo(Money.of(2_850));
            });
  }

  @Test
  void eachPartHasItsOwnRate() {
    NewRefund refund =
        NewRefund.empty()
            .item(ReturnedItem.toStock(MUG, 1))
            .addReduction(BOWL, Money.of(110))
            .fee(Money.of(60));

    TaxBreakdown tax = taxOf(refund).get(0);

    assertThat(tax.lines()).extracting(line -> line.tax().amount()).containsExactly(200L, 10L);
    assertThat(tax.fee().tax()).isEqualTo(Money.of(10));
    assertThat(tax.gross()).isEqualTo(Money.of(1_170));
  }

  @Test
  void roundingErrorsOfReductionsDoNotAddUp() {
    NewRefund two = NewRefund.empty().addReduction(MUG, Money.of(2));

    assertThat(taxOf(two, two, two, two, two))
        .extracting(note -> note.tax().amount())
        .containsExactly(0L, 1L, 0L, 1L, 0L);
  }

  @Test
  void returnDeductsTheTaxThatAReductionHasGivenBack() {
    NewRefund mug = NewRefund.empty().item(ReturnedItem.toStock(MUG, 1));

    List<TaxBreakdown> notes =
        taxOf(NewRefund.empty().addReduction(MUG, Money.of(20)), mug, mug, mug);

    assertThat(notes)
        .extracting(note -> note.lines().get(0).gross().amount())
        .containsExactly(20L, 994L, 993L, 993L);
    assertThat(notes).extracting(note -> note.tax().amount()).containsExactly(4L, 199L, 198L, 199L);
  }

  /** Refunds an order of three mugs with 25% tax, a bowl with 10%, and a fee of 300 with 20%. */
  private static List<TaxBreakdown> taxOf(NewRefund... refunds) {
    TestOrder order =
        TestOrder.placedWithFee(300, TestOrder.mugs(3), TestOrder.bowls(1)).paidByCard();
    List<NoteAmounts> notes = new ArrayList<>();
    for (NewRefund refund : refunds) {
      notes.add(order.grants(refund).note(notes.size()));
    }
    TaxRates rates = TaxRates.percentIncluded(25).percentFor(BOWL, 10).percentForFee(20);
    return List.copyOf(
        HeldTax.of(order.facts().goods(), 300, rates, notes, List.of()).refunds().values());
  }

  private static List<NoteAmounts> refundAtRandom(TestOrder order, Random random, int most) {
    List<NoteAmounts> notes = new ArrayList<>();
    for (long id = 100; id < 106; id++) {
      Money amount = Money.of(1 + random.nextLong(most));
      ReturnedItem item = ReturnedItem.toStock(random.nextBoolean() ? MUG : BOWL, 1);
      NewRefund refund = NewRefund.empty();
      TestOrder.Verb verb =
          switch (random.nextInt(7)) {
            case 0 -> o -> o.refundGoodwill(amount);
            case 1 -> order.grantOf(refund.item(item.keep(amount)));
            case 2 -> order.grantOf(refund.addReduction(item.optionId(), amount));
            case 3 -> order.grantOf(refund.fee(amount));
            case 4 -> order.grantOf(refund.item(item).addReduction(MUG, amount).remainingFee());
            default -> order.grantOf(refund.item(item));
          };
      if (order.attempt(verb) == null) {
        notes.add(order.note(id));
      }
    }
    return notes;
  }
}
