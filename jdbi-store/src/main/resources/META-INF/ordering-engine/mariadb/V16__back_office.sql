-- Holds, payment terms, the tax of items, and the index for unpaid shipments.
-- It only adds, so processes of version 15 keep running.

ALTER TABLE ${prefix}order
  ADD COLUMN IF NOT EXISTS holds VARCHAR(255),
  ADD COLUMN IF NOT EXISTS term_days BIGINT;

ALTER TABLE ${prefix}order_item
  ADD COLUMN IF NOT EXISTS checkout_tax BIGINT;

ALTER TABLE ${prefix}shipment_item ADD INDEX IF NOT EXISTS ${prefix}shipment_item_created_at (created_at);

INSERT IGNORE INTO ${prefix}schema_version (version, installed_at) VALUES (-16, UTC_TIMESTAMP(6));
