package io.orderingengine.contract;

import static io.orderingengine.contract.ExternalIdOwner.OPTION;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests changes of external ids that share a commit with other commands. */
@Tag("storage")
public abstract class GroupedExternalIdsContract extends GroupContract {

  private Supplier<Outcome<?>> change(long id, String sku) {
    return () -> OPTION.change(harness.engine(), id, sku);
  }

  private Supplier<Outcome<?>> add(String sku) {
    return () -> OPTION.add(harness.engine(), sku);
  }

  @Test
  void laterCommandsSeeTheNewId() {
    long first = OPTION.add(engine, "a").orElseThrow();
    long second = OPTION.add(engine, "b").orElseThrow();
    assertThat(accepted(runAsGroup(change(first, "c"), change(second, "c"), add("c"))))
        .containsExactly(true, false, false);
    assertThat(harness.groupCount()).isOne();
  }

  @Test
  void idsCanBeSwappedAndReused() {
    long first = OPTION.add(engine, "a").orElseThrow();
    long second = OPTION.add(engine, "b").orElseThrow();
    assertThat(accepted(runAsGroup(change(first, null), change(second, "a"), change(first, "b"))))
        .containsOnly(true);
    assertThat(OPTION.find(engine, "a")).contains(second);
    assertThat(OPTION.find(engine, "b")).contains(first);

    List<Outcome<?>> reuse = outcomes(runAsGroup(change(first, null), add("b")));
    assertThat(OPTION.find(engine, "b").orElseThrow()).isEqualTo(reuse.get(1).orElseThrow());
  }

  @Test
  @Tag("everything")
  void manyOptionsAreSoldWhileSomeChangeTheirIds() {
    UserId ada = user(1_000);
    List<ProductOptionId> options = Stream.generate(() -> option(10, 5)).limit(12).toList();
    List<Supplier<Outcome<?>>> calls = new ArrayList<>();
    options.subList(0, 6).forEach(id -> calls.add(change(id.value(), "머그" + id)));
    options.forEach(id -> calls.add(checkout(cart(ada, id, 1))));

    assertThat(accepted(runAsGroup(calls))).containsOnly(true);
    assertThat(harness.groupCount()).isOne();
    assertThat(options).map(this::stock).containsOnly(4L);
    assertThat(options)
        .filteredOn(id -> OPTION.find(engine, "머그" + id).isPresent())
        .isEqualTo(options.subList(0, 6));
  }
}
