-- The payment ledger, and settings of the whole shop. It only adds, so processes of version 5 keep running.
-- No row is rewritten.

CREATE TABLE IF NOT EXISTS ${prefix}setting (
  id BIGINT NOT NULL,
  name VARCHAR(255) NOT NULL,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ${prefix}setting_pk PRIMARY KEY (id)
);

ALTER TABLE ${prefix}order
  ADD COLUMN IF NOT EXISTS deducted_amount BIGINT,
  ADD COLUMN IF NOT EXISTS settled_amount BIGINT;

ALTER TABLE ${prefix}refund
  ADD COLUMN IF NOT EXISTS deducted_amount BIGINT,
  ADD COLUMN IF NOT EXISTS released_amount BIGINT;

ALTER TABLE ${prefix}repayment
  ADD COLUMN IF NOT EXISTS kind VARCHAR(20),
  ADD COLUMN IF NOT EXISTS matched_amount BIGINT,
  ADD COLUMN IF NOT EXISTS attempts BIGINT,
  ADD COLUMN IF NOT EXISTS attempted_at TIMESTAMP(6) WITH TIME ZONE,
  ADD COLUMN IF NOT EXISTS retry_at TIMESTAMP(6) WITH TIME ZONE,
  ADD COLUMN IF NOT EXISTS last_error VARCHAR(255);

INSERT INTO ${prefix}schema_version (version, installed_at)
SELECT -6, CURRENT_TIMESTAMP WHERE NOT EXISTS (SELECT 1 FROM ${prefix}schema_version WHERE version = -6);
