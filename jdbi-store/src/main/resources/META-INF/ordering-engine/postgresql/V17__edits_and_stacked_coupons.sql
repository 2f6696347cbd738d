-- Edits of orders, stacked coupons, and the index for the exchanges of a period.
-- It only adds, so processes of version 16 keep running until the upgrade is finished.

ALTER TABLE ${prefix}coupon ADD COLUMN IF NOT EXISTS stack_level BIGINT;

ALTER TABLE ${prefix}order
  ADD COLUMN IF NOT EXISTS edit_count BIGINT,
  ADD COLUMN IF NOT EXISTS edit_amount BIGINT,
  ADD COLUMN IF NOT EXISTS earlier_refunds BIGINT,
  ADD COLUMN IF NOT EXISTS earlier_balance_refunds BIGINT,
  ADD COLUMN IF NOT EXISTS stacked_coupons BIGINT;

ALTER TABLE ${prefix}order_item
  ADD COLUMN IF NOT EXISTS edit_number BIGINT,
  ADD COLUMN IF NOT EXISTS unsold VARCHAR(20);

CREATE TABLE IF NOT EXISTS ${prefix}order_edit (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  edit_number BIGINT NOT NULL,
  state VARCHAR(20) NOT NULL,
  added_amount BIGINT NOT NULL,
  removed_amount BIGINT NOT NULL,
  fee_amount BIGINT NOT NULL,
  fee_tax BIGINT,
  fee_percent_micros BIGINT,
  removals VARCHAR(4000),
  sale_amount BIGINT,
  balance_amount BIGINT,
  adds_provider BOOLEAN NOT NULL,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ${prefix}order_edit_pk PRIMARY KEY (id),
  CONSTRAINT ${prefix}order_edit_order_id_fk FOREIGN KEY (order_id) REFERENCES ${prefix}order (id)
);
CREATE INDEX IF NOT EXISTS ${prefix}order_edit_order_id ON ${prefix}order_edit (order_id, id);

-- A foreign key to the campaign would lock its row, for which all its buyers compete.
CREATE TABLE IF NOT EXISTS ${prefix}stacked_coupon (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  issued_coupon_id BIGINT NOT NULL,
  coupon_id BIGINT NOT NULL,
  stack_level BIGINT NOT NULL,
  discount_amount BIGINT NOT NULL,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ${prefix}stacked_coupon_pk PRIMARY KEY (id),
  CONSTRAINT ${prefix}stacked_coupon_order_id_fk FOREIGN KEY (order_id) REFERENCES ${prefix}order (id)
);
CREATE INDEX IF NOT EXISTS ${prefix}stacked_coupon_order_id ON ${prefix}stacked_coupon (order_id, id);
CREATE INDEX IF NOT EXISTS ${prefix}stacked_coupon_coupon_id ON ${prefix}stacked_coupon (coupon_id, order_id);

CREATE INDEX IF NOT EXISTS ${prefix}item_exchange_created_at ON ${prefix}item_exchange (created_at);

-- 16 keeps versions below it from starting. 17 finishes the upgrade of tables that were never used.
INSERT INTO ${prefix}schema_version (version, installed_at)
SELECT 16, CURRENT_TIMESTAMP WHERE NOT EXISTS (SELECT 1 FROM ${prefix}schema_version WHERE version = 16);
INSERT INTO ${prefix}schema_version (version, installed_at)
SELECT 17, CURRENT_TIMESTAMP WHERE NOT EXISTS (SELECT 1 FROM ${prefix}schema_version WHERE version = 17)
  AND NOT EXISTS (SELECT 1 FROM ${prefix}id_block);
INSERT INTO ${prefix}schema_version (version, installed_at)
SELECT -17, CURRENT_TIMESTAMP WHERE NOT EXISTS (SELECT 1 FROM ${prefix}schema_version WHERE version = -17);
