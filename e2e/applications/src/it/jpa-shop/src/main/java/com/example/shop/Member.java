package com.example.shop;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;

/** The application's own customer entity, which refers to a user of the engine. */
@Entity
public class Member {
  @Id
  @GeneratedValue(strategy = GenerationType.IDENTITY)
  private Long id;

  private String nickname;

  /** The id of this member's user in the engine. */
  private long account;

  protected Member() {}

  Member(String nickname, long account) {
    this.nickname = nickname;
    this.account = account;
  }

  public Long getId() {
    return id;
  }

  public String getNickname() {
    return nickname;
  }

  public long getAccount() {
    return account;
  }
}
