-- At least one doctor must stay on call. Both check that, and both go home.
CREATE TABLE doctors (name text PRIMARY KEY, on_call boolean NOT NULL);
INSERT INTO doctors VALUES ('Alice', true), ('Bob', true);

BEGIN ISOLATION LEVEL REPEATABLE READ;                    -- T1
BEGIN ISOLATION LEVEL REPEATABLE READ;                    -- T2
SELECT count(*) FROM doctors WHERE on_call = true;        -- T1
SELECT count(*) FROM doctors WHERE on_call = true;        -- T2
UPDATE doctors SET on_call = false WHERE name = 'Alice'
  AND (SELECT count(*) FROM doctors WHERE on_call) >= 2;  -- T1
UPDATE doctors SET on_call = false WHERE name = 'Bob'
  AND (SELECT count(*) FROM doctors WHERE on_call) >= 2;  -- T2
COMMIT;                                                   -- T1
COMMIT;                                                   -- T2
