package com.example.shop;

import io.orderingengine.catalog.OutOfStock;
import io.orderingengine.value.RejectedException;
import io.orderingengine.value.Rejection;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/** Replaces the starter's problem details for the rejections of one controller. */
@RestControllerAdvice(assignableTypes = MemberController.class)
@Order(Ordered.HIGHEST_PRECEDENCE)
class ShopErrors {
  record ShopError(String code, String text) {}

  // tag::ownErrors[]
  @ExceptionHandler
  ResponseEntity<ShopError> rejected(RejectedException exception) {
    Rejection reason = exception.reason();
    if (reason instanceof OutOfStock out) {
      return ResponseEntity.status(422).body(new ShopError("SOLD_OUT", out.available() + " left"));
    }
    int status = reason.kind() == Rejection.Kind.NOT_FOUND ? 404 : 409;
    return ResponseEntity.status(status).body(new ShopError(reason.code(), reason.message()));
  }
  // end::ownErrors[]
}
