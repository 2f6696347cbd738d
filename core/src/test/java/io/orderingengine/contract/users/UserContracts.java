package io.orderingengine.contract.users;

import org.junit.jupiter.api.Nested;

/** The tests of users, their erasure, and the calls on their behalf. */
public abstract class UserContracts {

  @Nested
  class Users extends UsersContract {}

  @Nested
  class Erasure extends ErasureContract {}

  @Nested
  class UserScope extends UserScopeContract {}

  @Nested
  class ChosenIds extends ChosenIdsContract {}
}
