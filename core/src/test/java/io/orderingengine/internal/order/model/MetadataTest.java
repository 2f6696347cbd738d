package io.orderingengine.internal.order.model;

import static io.orderingengine.internal.order.model.TestOrder.ID;
import static io.orderingengine.internal.order.model.TestOrder.NOW;
import static io.orderingengine.internal.order.model.TestOrder.placed;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.order.AlreadyShipped;
import io.orderingengine.order.TooManyMetadataKeys;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class MetadataTest {
  private static final Metadata ADDRESS =
      new Metadata(Map.of("city", "Leeds", "gift", "yes", "street", "Mill Road"));

  private static Metadata withKeys(int keys) {
    return new Metadata(
        IntStream.range(0, keys).boxed().collect(Collectors.toMap(i -> "k" + i, i -> "v")));
  }

  @Test
  void changeSetsAndRemovesOnlyItsKeys() {
    Map<String, @Nullable String> changes =
        new HashMap<>(Map.of("street", "Mill Lane", "floor", "2", "city", "Leeds"));
    changes.put("gift", null);

    Metadata next = ADDRESS.with(changes);

    assertThat(next.entries())
        .containsExactly(
            Map.entry("city", "Leeds"), Map.entry("floor", "2"), Map.entry("street", "Mill Lane"));
    assertThat(next.keysChangedSince(ADDRESS)).containsExactly("floor", "gift", "street");
  }

  @Test
  void onlyADifferenceChangesTheOrder() {
    placed().ignores(order -> order.changeMetadata(ADDRESS, ADDRESS));
    assertThat(
            placed()
                .cancelled()
                .accepts(order -> order.changeMetadata(ADDRESS, withKeys(50)))
                .change())
        .isEqualTo(ChangeType.METADATA_CHANGED);
  }

  @Test
  void rejectionNamesTheFirstKeyThatDoesNotFit() {
    Metadata next = withKeys(49).with(Map.of("a", "fits", "b", "too many", "c", "too many"));
    placed()
        .rejects(
            order -> order.changeMetadata(withKeys(49), next), new TooManyMetadataKeys(ID, "b"));
  }

  @Test
  void customerOnlyAddsKeysToAShippedOrder() {
    Metadata moved = ADDRESS.with(Map.of("city", "York"));
    Metadata rated = ADDRESS.with(Map.of("rating", "5"));
    placed().paidByCard().accepts(order -> order.changeMetadataAsCustomer(ADDRESS, moved));
    placed()
        .paidByCard()
        .shipped()
        .rejects(
            order -> order.changeMetadataAsCustomer(ADDRESS, moved), new AlreadyShipped(ID, NOW))
        .accepts(order -> order.changeMetadataAsCustomer(ADDRESS, rated));
  }
}
