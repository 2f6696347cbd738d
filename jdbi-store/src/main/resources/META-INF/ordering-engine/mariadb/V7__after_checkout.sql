-- The part of a refund that the customer already had.
-- It only adds, so processes of version 6 keep running.

ALTER TABLE ${prefix}refund ADD COLUMN IF NOT EXISTS returned_amount BIGINT;

INSERT IGNORE INTO ${prefix}schema_version (version, installed_at) VALUES (-7, UTC_TIMESTAMP(6));
