-- The links between replaced orders and their successors. It only adds, so processes of version 10 keep running.

CREATE TABLE IF NOT EXISTS ${prefix}order_replacement (
  id BIGINT NOT NULL,
  replaced_order_id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  replacements BIGINT NOT NULL,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ${prefix}order_replacement_pk PRIMARY KEY (id),
  CONSTRAINT ${prefix}order_replacement_replaced_key UNIQUE (replaced_order_id),
  CONSTRAINT ${prefix}order_replacement_order_id_fk FOREIGN KEY (order_id) REFERENCES ${prefix}order (id)
);
CREATE INDEX IF NOT EXISTS ${prefix}order_replacement_order_id ON ${prefix}order_replacement (order_id, id);

INSERT INTO ${prefix}schema_version (version, installed_at)
SELECT -11, CURRENT_TIMESTAMP WHERE NOT EXISTS (SELECT 1 FROM ${prefix}schema_version WHERE version = -11);
