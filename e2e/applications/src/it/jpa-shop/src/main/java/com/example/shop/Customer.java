package com.example.shop;

import io.orderingengine.spring.JpaConverters;
import io.orderingengine.user.UserId;
import jakarta.persistence.Convert;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;

/** A customer entity that refers to a user of the engine. */
@Entity
class Customer {
  @Id
  @GeneratedValue(strategy = GenerationType.IDENTITY)
  private Long id;

  private String name;

  // tag::jpaConverter[]
  @Convert(converter = JpaConverters.UserIdConverter.class)
  private UserId userId;

  // end::jpaConverter[]

  protected Customer() {}

  Customer(String name, UserId userId) {
    this.name = name;
    this.userId = userId;
  }
}
