name: node-postgres
database: postgres
packages: [npm:pg]
greeting: '^user database (\S+ )*client_encoding=UTF8$'
greetsLikeLibpq: true
advice:
  - cause: no-timeout
    versions: ">=8.3"
    tested: 8.16.3
    source: https://nodejs.org/api/net.html#socketsettimeouttimeout-callback
    fix: close the socket of a client whose query gets no answer. Do not use query_timeout, which leaves it open
    code: |2
        const pool = new Pool({ connectionString: process.env.DATABASE_URL });
      + pool.on("connect", (client) => {
      +   const socket = client.connection.stream.setTimeout(10000);
      +   socket.on("timeout", () => client.readyForQuery || socket.destroy(new Error("no answer within 10 s")));
      +   client.on("error", () => {}); // its query gets the error, too
      + });
    timeout: 10s
    price: queries that are silent for 10 s now fail; give migrations and reports their own pool
  - cause: unhandled-error
    versions: ">=8"
    tested: 8.16.3
    source: https://node-postgres.com/apis/pool#error
    fix: listen for the errors of the pool, and of each client while it is checked out
    code: |2
        const pool = new Pool({ connectionString: process.env.DATABASE_URL });
      + pool.on("error", (error) => console.error(error));
      + pool.on("connect", (client) => client.on("error", () => {})); // its next query gets the error, too
    price: none
  - cause: stays-read-only
    versions: ">=8"
    tested: 8.16.3
    source: https://node-postgres.com/apis/pool#releasing-clients
    fix: discard a client after an error, as pool.query does
    code: |2
        } catch (error) {
      +   client.end(); // the pool drops it, and the server rolls back
      -   await client.query("ROLLBACK");
          throw error;
    price: each failed transaction costs a new connection
  - cause: open-transaction
    versions: ">=8"
    tested: 8.16.3
    source: https://github.com/brianc/node-postgres/blob/master/packages/pg/lib/client.js
    fix: discard a client after an error, because query_timeout can drop its ROLLBACK
    code: |2
        } catch (error) {
      +   client.end(); // the pool drops it, and the server rolls back
      -   await client.query("ROLLBACK");
          throw error;
    price: each failed transaction costs a new connection
  - cause: no-reconnect
    versions: ">=8"
    tested: 8.16.3
    source: https://node-postgres.com/features/pooling
    fix: use a Pool, because a Client never connects again
    code: |2
      - const db = new pg.Client({ connectionString: process.env.DATABASE_URL });
      - db.connect();
      + const db = new pg.Pool({ connectionString: process.env.DATABASE_URL });
    price: >-
      each query can get another connection; run a transaction on one client from db.connect(), and repeat SET on each
      new connection
  - cause: not-resumed
    versions: ">=8"
    tested: 8.16.3
    source: https://node-postgres.com/apis/client#events
    fix: make a new client when the connection ends, and send LISTEN again
    code: |2
      -   await client.connect();
      -   await client.query("LISTEN prices");
      +   client.once("end", () => setTimeout(listen, 1000));
      +   await client.connect().then(() => client.query("LISTEN prices")).catch(() => client.end());
        }
        listen();
    price: >-
      notifications between two connections are lost, so read the current state after each LISTEN; remove the listener
      before you end the client on purpose
  - cause: no-keepalive
    versions: ">=8"
    tested: 8.16.3
    source: https://node-postgres.com/apis/client#new-client
    fix: turn on TCP keepalives for the client that listens, and replace it when its connection ends
    code: |2
      - const client = new Client({ connectionString: process.env.DATABASE_URL });
      + const client = new Client({
      +   connectionString: process.env.DATABASE_URL,
      +   keepAlive: true,
      +   keepAliveInitialDelayMillis: 5000, // Node.js then sends 10 probes, one each second
      + });
    timeout: 10s
    price: a network outage of 10 s can now end the connection; read the current state after each LISTEN
