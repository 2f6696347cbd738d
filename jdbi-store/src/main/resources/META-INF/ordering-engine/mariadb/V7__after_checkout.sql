-- Open payments, the application's own discounts, and the part of a refund that the customer already had.
-- It only adds, so processes of version 6 keep running.

ALTER TABLE ${prefix}order
  ADD COLUMN IF NOT EXISTS own_discount BIGINT,
  ADD COLUMN IF NOT EXISTS open_payments BIGINT;

ALTER TABLE ${prefix}order_item
  ADD COLUMN IF NOT EXISTS own_discount BIGINT;

ALTER TABLE ${prefix}refund
  ADD COLUMN IF NOT EXISTS returned_amount BIGINT;

CREATE TABLE IF NOT EXISTS ${prefix}open_payment (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  reference VARCHAR(255) NOT NULL,
  check_at DATETIME(6),
  created_at DATETIME(6) NOT NULL,
  modified_at DATETIME(6) NOT NULL,
  CONSTRAINT ${prefix}open_payment_pk PRIMARY KEY (id),
  INDEX ${prefix}open_payment_order_id (order_id, id),
  INDEX ${prefix}open_payment_check_at (check_at, id),
  CONSTRAINT ${prefix}open_payment_reference_key UNIQUE (reference),
  CONSTRAINT ${prefix}open_payment_order_id_fk FOREIGN KEY (order_id) REFERENCES ${prefix}order (id)
) ENGINE = InnoDB, CHARACTER SET = utf8mb4, COLLATE = utf8mb4_nopad_bin;

INSERT IGNORE INTO ${prefix}schema_version (version, installed_at) VALUES (-7, UTC_TIMESTAMP(6));
