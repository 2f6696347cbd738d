package com.example.manual;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.value.Outcome;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/**
 * A controller that returns an {@link Outcome} directly, in an application with a catch-all
 * exception handler.
 */
@RestController
class OutcomeController {
  private final OrderingEngine engine;

  OutcomeController(OrderingEngine engine) {
    this.engine = engine;
  }

  @PostMapping("/orders/{order}/cancel")
  Outcome<Order> cancel(@PathVariable OrderId order) {
    return engine.orders().cancel(order);
  }

  @RestControllerAdvice
  static class CatchAllAdvice {
    @ExceptionHandler(Exception.class)
    @ResponseStatus(HttpStatus.INTERNAL_SERVER_ERROR)
    String any(Exception failure) {
      return "unexpected: " + failure;
    }
  }
}
