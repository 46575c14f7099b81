-- Both find seat 12A free, and both book it. UNIQUE (flight, seat) or serializable would prevent that.
CREATE TABLE bookings (id serial PRIMARY KEY, flight int NOT NULL, seat varchar(3) NOT NULL, passenger text);

BEGIN;                                                                                 -- T1
BEGIN;                                                                                 -- T2
SELECT count(*) FROM bookings WHERE flight = 7 AND seat = '12A';                       -- T1
SELECT count(*) FROM bookings WHERE flight = 7 AND seat = '12A';                       -- T2
INSERT INTO bookings (flight, seat, passenger) SELECT 7, '12A', 'Ann' WHERE NOT EXISTS
  (SELECT 1 FROM bookings WHERE flight = 7 AND seat = '12A') RETURNING id;             -- T1
INSERT INTO bookings (flight, seat, passenger) SELECT 7, '12A', 'Ben' WHERE NOT EXISTS
  (SELECT 1 FROM bookings WHERE flight = 7 AND seat = '12A') RETURNING id;             -- T2
COMMIT;                                                                                -- T1
COMMIT;                                                                                -- T2
