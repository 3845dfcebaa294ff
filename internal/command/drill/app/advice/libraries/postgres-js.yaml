name: postgres.js
database: postgres
packages: [npm:postgres]
greeting: '^user database client_encoding=(UTF8|''utf-8'') application_name='
advice:
  - cause: stays-read-only
    versions: ">=3"
    tested: 4.3.0
    source: https://github.com/porsager/postgres#multi-host-connections---high-availability-ha
    parameters: target_session_attrs=primary
    price: this URL no longer connects to a replica, not even for reads; give those their own URL
  - cause: no-timeout
    versions: ">=4.1"
    tested: 4.3.0
    source: https://github.com/porsager/postgres#canceling-queries-in-progress
    parameters: query_timeout=10&cancel_timeout=2&keep_alive=5
    timeout: 12s
    price: queries that take 10 s now fail; give migrations and reports their own URL
  - cause: no-keepalive
    versions: ">=3.4"
    tested: 4.3.0
    source: https://github.com/porsager/postgres#all-postgres-options
    parameters: keep_alive=5
    timeout: 10s
    price: a network outage of 10 s can now end the connections; read the current state in the onlisten callback
  - cause: unhandled-error
    versions: ">=3.4 <4"
    tested: 3.4.11
    source: https://github.com/porsager/postgres#upgrading-from-v3
    fix: upgrade to postgres.js 4, because version 3 crashes when a transaction loses its connection
    code: |2
      - "postgres": "3.4.11"
      + "postgres": "4.3.0"
    price: >-
      version 4 is an ES module without sql.array(), and outside UTC it shifts the values of timestamp and date columns;
      read "Upgrading from v3" first
  - cause: no-timeout
    versions: ">=3 <4.1"
    tested: 3.4.11
    source: https://github.com/porsager/postgres#all-postgres-options
    fix: upgrade to postgres.js 4.1 or later, set its query_timeout, and lower keep_alive for listeners
    code: |2
      - "postgres": "3.4.11"
      + "postgres": "4.3.0"
      ...
      - const sql = postgres(process.env.DATABASE_URL);
      + const timeouts = { keep_alive: 5, query_timeout: 10, cancel_timeout: 2 };
      + const sql = postgres(process.env.DATABASE_URL, timeouts);
    timeout: 12s
    price: >-
      queries that take 10 s now fail; give migrations and reports their own pool. Outside UTC, version 4 shifts the
      values of timestamp and date columns; read "Upgrading from v3" first
