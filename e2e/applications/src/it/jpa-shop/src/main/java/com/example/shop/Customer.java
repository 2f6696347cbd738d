package com.example.shop;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;

/** A customer entity that shares its id with a user of the engine. */
@Entity
class Customer {
  @Id
  @GeneratedValue(strategy = GenerationType.IDENTITY)
  private Long id;

  private String name;

  protected Customer() {}

  Customer(String name) {
    this.name = name;
  }

  Long getId() {
    return id;
  }
}
