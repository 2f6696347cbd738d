-- The part of a refund that the customer already had.
-- It only adds, so processes of version 6 keep running.

ALTER TABLE ${prefix}refund ADD COLUMN IF NOT EXISTS returned_amount BIGINT;

INSERT INTO ${prefix}schema_version (version, installed_at)
SELECT -7, CURRENT_TIMESTAMP WHERE NOT EXISTS (SELECT 1 FROM ${prefix}schema_version WHERE version = -7);
