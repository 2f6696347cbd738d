package io.orderingengine.examples.shop.storefront;

import jakarta.validation.ConstraintViolation;
import jakarta.validation.Validator;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BinaryOperator;
import org.springframework.stereotype.Component;

/** Checks a form's record with Bean Validation. Its components are named like the fields. */
@Component
final class Forms {
  /** Violations come in any sequence, and the page should not change with it. */
  private static final BinaryOperator<String> ALPHABETICALLY_LAST =
      BinaryOperator.maxBy(String::compareTo);

  private final Validator validator;

  Forms(Validator validator) {
    this.validator = validator;
  }

  /** Throws a {@link CustomerException} with one message for each wrong field. */
  void check(Object form, Class<?>... groups) {
    Map<String, String> errors = new HashMap<>();
    for (ConstraintViolation<Object> error : validator.validate(form, groups)) {
      errors.merge(error.getPropertyPath().toString(), error.getMessage(), ALPHABETICALLY_LAST);
    }
    if (!errors.isEmpty()) {
      throw new CustomerException(errors);
    }
  }
}
