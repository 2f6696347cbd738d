-- Repeats the rows between ${opening} and ${month}, so that they exist ${copies} times (at most 128), each a little earlier.
-- The catalog and the regular customer are shared by all copies. Every other id becomes 128 * id + copy.
SET session_replication_role = replica;
SET work_mem = '256MB';
SET jit = off;
DO $$
DECLARE
  regular bigint := (SELECT id FROM ordering_user WHERE external_id = 'regular');
  t text; list text; indexes text[]; one text;
BEGIN
  FOR t IN SELECT table_name FROM information_schema.tables WHERE table_name LIKE 'ordering\_%'
      AND substr(table_name, 10) NOT IN ('product', 'product_details', 'setting', 'schema_version', 'id_block',
        'commit_marker', 'command_key', 'event', 'event_bucket', 'event_delay', 'sales') LOOP
    SELECT string_agg(CASE
        WHEN c IN ('user_id', 'balance_id') OR c = 'id' AND t IN ('ordering_user', 'ordering_balance')
          THEN format('128 * %I + CASE WHEN %1$I = %s THEN 0 ELSE k END', c, regular)
        WHEN c = 'id' OR c LIKE '%\_id' AND c NOT IN ('product_id', 'product_detail_id', 'external_id')
          THEN format('128 * %I + k', c)
        WHEN c = 'idempotency_key' THEN $e$left(idempotency_key, 24) || lpad(to_hex(128 * id + k), 12, '0')$e$
        WHEN c IN ('cause', 'movement') THEN format($e$CASE WHEN %I IN (id::text, 'manual-' || id)
          THEN replace(%1$I, id::text, (128 * id + k)::text) ELSE %1$I || suffix END$e$, c)
        WHEN c IN ('external_id', 'reference', 'email') THEN format('%I || suffix', c)
        WHEN data_type LIKE 'timestamp%' THEN format($e$%I - k * interval '18 days' / ${copies}$e$, c)
        ELSE format('%I', c) END || format(' AS %I', c), ', ' ORDER BY ordinal_position)
      INTO list FROM information_schema.columns, LATERAL (SELECT column_name::text AS c) n WHERE table_name = t;
    EXECUTE format('CREATE TEMP TABLE old AS SELECT * FROM %I', t);
    SELECT array_agg(indexdef), string_agg(indexname, ', ') INTO indexes, one FROM pg_indexes
      WHERE tablename = t AND indexname NOT IN (SELECT conname FROM pg_constraint);
    EXECUTE coalesce('DROP INDEX ' || one || '; ', '') || format('DELETE FROM %I', t);
    EXECUTE format($e$INSERT INTO %I SELECT * FROM (SELECT %s FROM old, generate_series(0, ${copies} - 1) k,
        LATERAL (SELECT CASE WHEN k = 0 THEN '' ELSE '_' || k END AS suffix) s
        WHERE k = 0 OR old.created_at > '${opening}' AND old.created_at < '${month}' AND %s) n
        ORDER BY created_at, id$e$,
        t, list, CASE WHEN t IN ('ordering_user', 'ordering_balance') THEN 'id <> ' || regular ELSE 'TRUE' END);
    DROP TABLE old;
    FOREACH one IN ARRAY coalesce(indexes, '{}') LOOP EXECUTE one; END LOOP;
  END LOOP;
  UPDATE ordering_balance b SET balance = (SELECT SUM(amount) FROM ordering_balance_history WHERE balance_id = b.id)
    WHERE id = 128 * regular;
  EXECUTE format('ALTER TABLE ordering_id_block ALTER id RESTART WITH %s', (SELECT max(id) * 128 + 2 FROM ordering_id_block));
END $$;
