-- Facts after the sale. It only adds, so processes of version 8 keep running.

CREATE TABLE IF NOT EXISTS ${prefix}write_off_end (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  write_off_id BIGINT NOT NULL,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ${prefix}write_off_end_pk PRIMARY KEY (id),
  CONSTRAINT ${prefix}write_off_end_order_id_fk FOREIGN KEY (order_id) REFERENCES ${prefix}order (id)
);
CREATE INDEX IF NOT EXISTS ${prefix}write_off_end_order_id ON ${prefix}write_off_end (order_id, id);

INSERT INTO ${prefix}schema_version (version, installed_at)
SELECT -9, CURRENT_TIMESTAMP WHERE NOT EXISTS (SELECT 1 FROM ${prefix}schema_version WHERE version = -9);
