CREATE TABLE orders (id text NOT NULL, shipped boolean NOT NULL DEFAULT false);
CREATE TABLE shipments (id text NOT NULL);
