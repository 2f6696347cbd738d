-- The payment ledger, settings of the whole shop, reasons, shortages, and the indexes of the order query.
-- It only adds, so processes of version 5 keep running.
-- H2 copies each table that gets a column.

CREATE TABLE IF NOT EXISTS ${prefix}setting (
  id BIGINT NOT NULL,
  name VARCHAR(255) NOT NULL,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ${prefix}setting_pk PRIMARY KEY (id)
);

ALTER TABLE ${prefix}order ADD COLUMN IF NOT EXISTS deducted_amount BIGINT;
ALTER TABLE ${prefix}order ADD COLUMN IF NOT EXISTS settled_amount BIGINT;
ALTER TABLE ${prefix}order ADD COLUMN IF NOT EXISTS coupon_id BIGINT;
ALTER TABLE ${prefix}order ADD COLUMN IF NOT EXISTS is_expired BOOLEAN DEFAULT FALSE NOT NULL;

ALTER TABLE ${prefix}refund ADD COLUMN IF NOT EXISTS deducted_amount BIGINT;
ALTER TABLE ${prefix}refund ADD COLUMN IF NOT EXISTS released_amount BIGINT;

ALTER TABLE ${prefix}repayment ADD COLUMN IF NOT EXISTS kind VARCHAR(20);
ALTER TABLE ${prefix}repayment ADD COLUMN IF NOT EXISTS matched_amount BIGINT;
ALTER TABLE ${prefix}repayment ADD COLUMN IF NOT EXISTS attempts BIGINT;
ALTER TABLE ${prefix}repayment ADD COLUMN IF NOT EXISTS attempted_at TIMESTAMP(6) WITH TIME ZONE;
ALTER TABLE ${prefix}repayment ADD COLUMN IF NOT EXISTS retry_at TIMESTAMP(6) WITH TIME ZONE;
ALTER TABLE ${prefix}repayment ADD COLUMN IF NOT EXISTS last_error VARCHAR(255);

ALTER TABLE ${prefix}product_details ADD COLUMN IF NOT EXISTS shortage BIGINT;

ALTER TABLE ${prefix}event ADD COLUMN IF NOT EXISTS subtype VARCHAR(40);

CREATE TABLE IF NOT EXISTS ${prefix}order_reason (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  version BIGINT NOT NULL,
  kind VARCHAR(20) NOT NULL,
  reason VARCHAR(255) NOT NULL,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ${prefix}order_reason_pk PRIMARY KEY (id),
  CONSTRAINT ${prefix}order_reason_order_id_fk FOREIGN KEY (order_id) REFERENCES ${prefix}order (id)
);
CREATE INDEX IF NOT EXISTS ${prefix}order_reason_order_id ON ${prefix}order_reason (order_id, id);

CREATE INDEX IF NOT EXISTS ${prefix}order_unshipped ON ${prefix}order (status, shipped_at, created_at, id);

CREATE INDEX IF NOT EXISTS ${prefix}order_coupon_id ON ${prefix}order (coupon_id, created_at, id);

CREATE INDEX IF NOT EXISTS ${prefix}issued_coupon_holders ON ${prefix}issued_coupon (coupon_id, created_at, id);

INSERT INTO ${prefix}schema_version (version, installed_at)
SELECT -6, CURRENT_TIMESTAMP WHERE NOT EXISTS (SELECT 1 FROM ${prefix}schema_version WHERE version = -6);
