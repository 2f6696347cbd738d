package com.example.shop;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** The greeting card text of an order. */
@Entity
public class Greeting {
  @Id private Long orderId;
  private String text;

  protected Greeting() {}

  Greeting(long orderId, String text) {
    this.orderId = orderId;
    this.text = text;
  }

  public Long getOrderId() {
    return orderId;
  }

  public String getText() {
    return text;
  }
}
