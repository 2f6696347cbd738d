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
  reference VARCHAR(255) COLLATE "C" NOT NULL,
  check_at TIMESTAMP(6) WITH TIME ZONE,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  modified_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ${prefix}open_payment_pk PRIMARY KEY (id),
  CONSTRAINT ${prefix}open_payment_reference_key UNIQUE (reference),
  CONSTRAINT ${prefix}open_payment_order_id_fk FOREIGN KEY (order_id) REFERENCES ${prefix}order (id)
);
CREATE INDEX IF NOT EXISTS ${prefix}open_payment_order_id ON ${prefix}open_payment (order_id, id);
CREATE INDEX IF NOT EXISTS ${prefix}open_payment_check_at ON ${prefix}open_payment (check_at, id);

INSERT INTO ${prefix}schema_version (version, installed_at)
SELECT -7, CURRENT_TIMESTAMP WHERE NOT EXISTS (SELECT 1 FROM ${prefix}schema_version WHERE version = -7);
