package io.orderingengine.contract.model.rules;

import io.orderingengine.contract.model.Call;
import io.orderingengine.contract.model.ResultFormat;
import java.util.Objects;

/** The model's rules for changing the external id of a product, an option or a coupon. */
record ExternalIdRules(ReferenceModel model, Call.ChangeExternalId call) {
  String apply() {
    if (Objects.equals(call.externalId(), "")) {
      return ResultFormat.INVALID_ARGUMENT;
    }
    return switch (call.kind()) {
      case PRODUCT -> change(model.rows.products.get(call.number()));
      case OPTION -> change(model.rows.options.get(call.number()));
      default -> change(model.rows.coupons.get(call.number()));
    };
  }

  private String change(ModelState.Product product) {
    if (product == null) {
      return ResultFormat.rejection("PRODUCT_NOT_FOUND", call.number());
    }
    return replace(
        "product",
        product.externalId,
        () -> {
          product.externalId = call.externalId();
          product.modified = model.modified(product.modified);
          model.write("event", "PRODUCT_RENAMED", product.id, 0, 0, 0, model.now);
        });
  }

  private String change(ModelState.Option option) {
    if (option == null) {
      return ResultFormat.rejection("PRODUCT_OPTION_NOT_FOUND", call.number());
    }
    return replace(
        "option",
        option.externalId,
        () -> {
          option.externalId = call.externalId();
          option.modified = model.modified(option.modified);
          model.write("event", "PRODUCT_RENAMED", option.product.id, 0, 0, 0, model.now);
        });
  }

  private String change(ModelState.Coupon coupon) {
    if (coupon == null) {
      return ResultFormat.rejection("COUPON_NOT_FOUND", call.number());
    }
    return replace(
        "coupon",
        coupon.externalId,
        () -> {
          coupon.externalId = call.externalId();
          coupon.modified = model.modified(coupon.modified);
          model.write("event", "COUPON_EXTENDED", coupon.id, 0, 0, 0, model.now);
        });
  }

  private String replace(String kind, String old, Runnable update) {
    if (!Objects.equals(old, call.externalId())) {
      String rejection = model.rejectIfTaken(kind, call.externalId());
      if (rejection != null) {
        return rejection;
      }
      model.rows.externalIds.remove(kind + old);
      model.claimExternalId(kind, call.externalId(), call.number());
      update.run();
    }
    return ResultFormat.line(kind, call.number());
  }
}
