-- Davit's store, format 1. It needs PostgreSQL 13 or later, and no superuser.

-- CREATE SCHEMA IF NOT EXISTS would need the CREATE privilege on the database even if the schema exists.
DO $$
BEGIN
  IF to_regnamespace('"davit"') IS NULL THEN
    CREATE SCHEMA "davit";
  END IF;
END $$;

-- One row for each write. A row without a key starts a range of revisions.
-- Rows with a negative revision say where the store was last used, and whether its server is a former primary.
CREATE TABLE "davit".store_versions (
  revision bigint PRIMARY KEY,
  written_at bigint NOT NULL, -- microseconds since 1970
  key bytea,
  value bytea,
  created bigint NOT NULL DEFAULT 0, -- the revision that created the key; 0 for a deletion
  previous bigint NOT NULL DEFAULT 0 -- the revision that this one replaces
);
CREATE INDEX store_versions_by_key ON "davit".store_versions (key, revision DESC) INCLUDE (created);

CREATE TABLE "davit".store_state (
  id boolean PRIMARY KEY DEFAULT true CHECK (id),
  format integer NOT NULL,
  origin text NOT NULL, -- the result of store_origin() when the current range of revisions started
  compacted bigint NOT NULL, -- clients cannot read the history up to this revision
  swept bigint NOT NULL -- every row from this revision on still exists
);

CREATE FUNCTION "davit".store_time() RETURNS bigint LANGUAGE sql AS $$
  SELECT (extract(epoch FROM clock_timestamp()) * 1000000)::bigint
$$;

-- Changes when a dump is loaded, a backup is recovered, or a standby is promoted. Some managed services hide parts of it.
CREATE FUNCTION "davit".store_origin() RETURNS text LANGUAGE plpgsql STABLE AS $$
DECLARE
  origin text := pg_relation_filenode('"davit".store_state');
BEGIN
  BEGIN
    origin := origin || ' system ' || (pg_control_system()).system_identifier;
  EXCEPTION WHEN OTHERS THEN
  END;
  BEGIN
    origin := origin || ' timeline ' || left(pg_walfile_name('0/1'), 8);
  EXCEPTION WHEN OTHERS THEN
  END;
  RETURN origin;
END $$;

-- Verifies that the database still has the latest row that the caller has seen. Every read and write calls it.
CREATE FUNCTION "davit".store_head(known bigint, known_at bigint, OUT latest bigint, OUT compacted bigint, OUT swept bigint)
LANGUAGE plpgsql STABLE SET enable_seqscan = off SET jit = off AS $$
DECLARE
  origin text;
BEGIN
  IF pg_is_in_recovery() THEN
    RAISE read_only_sql_transaction USING MESSAGE = 'the server is a read-only standby';
  END IF;
  SELECT s.origin, s.compacted, s.swept, (SELECT max(revision) FROM "davit".store_versions)
    INTO STRICT origin, compacted, swept, latest FROM "davit".store_state s WHERE s.id;
  IF known > 0 AND known >= swept AND NOT EXISTS (SELECT FROM "davit".store_versions WHERE revision = known AND written_at = known_at) THEN
    RAISE 'the database has lost revision %', known USING ERRCODE = 'DV001';
  END IF;
  IF origin <> "davit".store_origin() THEN
    RAISE 'the database was restored or has failed over' USING ERRCODE = 'DV002';
  END IF;
END $$;

-- Returns the rows after a revision, each with the value that it replaces, up to a limit on their number and size.
CREATE FUNCTION "davit".store_changes(after bigint)
RETURNS TABLE (key bytea, value bytea, created bigint, revision bigint, previous_value bytea, previous_created bigint, previous bigint, written_at bigint)
LANGUAGE plpgsql STABLE SET enable_seqscan = off SET jit = off AS $$
DECLARE
  size bigint := 0;
BEGIN
  FOR key, value, created, revision, previous_value, previous_created, previous, written_at IN
    SELECT v.key, v.value, v.created, v.revision, p.value, p.created, v.previous, v.written_at
    FROM "davit".store_versions v LEFT JOIN LATERAL (SELECT * FROM "davit".store_versions o WHERE o.revision = v.previous LIMIT 1) p ON true
    WHERE v.revision > after ORDER BY v.revision LIMIT 1000
  LOOP
    RETURN NEXT;
    size := size + coalesce(length(value), 0) + coalesce(length(previous_value), 0);
    EXIT WHEN size > 4000000;
  END LOOP;
END $$;

-- Starts a transaction that excludes all other writers, so that revisions are committed in order.
CREATE PROCEDURE "davit".store_lock() LANGUAGE plpgsql AS $$
BEGIN
  COMMIT;
  SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
  PERFORM set_config('lock_timeout', '5s', true), set_config('enable_seqscan', 'off', true), set_config('jit', 'off', true);
  SET LOCAL client_min_messages = warning; -- for a commit that no standby has confirmed
  IF current_setting('synchronous_commit') IN ('off', 'local') THEN
    SET LOCAL synchronous_commit = on;
  END IF;
  PERFORM pg_advisory_xact_lock('"davit".store_state'::regclass::oid::integer, 1684108905);
END $$;

-- Applies a batch of compare-and-set writes, and returns the revision of each, or 0 if its comparison failed.
-- It commits before it responds, so a client that hangs never holds the lock.
CREATE PROCEDURE "davit".store_write(known bigint, known_at bigint, keys bytea[], expected bigint[], new_values bytea[], INOUT revisions bigint[])
LANGUAGE plpgsql AS $$
DECLARE
  initial bigint;
  latest bigint;
  stamp bigint;
  request record;
  stored record;
BEGIN
  CALL "davit".store_lock();
  initial := ("davit".store_head(known, known_at)).latest;
  latest := initial;
  stamp := "davit".store_time();
  FOR request IN SELECT * FROM unnest(keys, expected, new_values) AS r (key, revision, value) LOOP
    -- With an equality, the planner might search the primary key backward instead.
    SELECT v.revision, v.created INTO stored FROM "davit".store_versions v
      WHERE v.key BETWEEN request.key AND request.key ORDER BY v.key, v.revision DESC LIMIT 1;
    IF request.revision = (CASE WHEN stored.created > 0 THEN stored.revision ELSE 0 END) THEN
      latest := latest + 1;
      INSERT INTO "davit".store_versions VALUES (latest, stamp, request.key, request.value,
        CASE WHEN request.value IS NULL THEN 0 WHEN request.revision = 0 THEN latest ELSE stored.created END, request.revision);
      revisions := revisions || latest;
    ELSE
      revisions := revisions || 0::bigint;
    END IF;
  END LOOP;
  IF latest > initial THEN
    PERFORM pg_notify(trim('"davit"', '"'), latest::text);
  END IF;
  COMMIT;
END $$;

-- Continues above every revision that clients may have seen before the database went back in time, and discards the history.
-- No store writes once per microsecond, so the clock is also ahead of the revisions that an earlier restore has used.
CREATE PROCEDURE "davit".store_advance(seen bigint DEFAULT 0) LANGUAGE plpgsql AS $$
DECLARE
  next bigint;
BEGIN
  CALL "davit".store_lock();
  SELECT greatest(max(revision) + 1, seen + 1, "davit".store_time()) INTO next FROM "davit".store_versions;
  INSERT INTO "davit".store_versions VALUES (next, "davit".store_time());
  UPDATE "davit".store_state SET compacted = next, origin = "davit".store_origin();
  COMMIT;
END $$;

INSERT INTO "davit".store_versions VALUES (1, "davit".store_time());
INSERT INTO "davit".store_state VALUES (true, 1, "davit".store_origin(), 0, 0);
