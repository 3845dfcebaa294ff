name: node-redis
database: redis
packages: [npm:redis, 'npm:@redis/client']
greeting: 'lib-name=node-redis'
advice:
  - cause: unhandled-error
    versions: ">=4"
    tested: 6.4.0
    source: https://github.com/redis/node-redis#events
    fix: listen for the errors of each client, also of those from duplicate()
    code: |2
        const subscriber = client.duplicate();
      + subscriber.on("error", (error) => console.error(error));
    price: none
  - cause: stays-read-only
    versions: ">=5"
    tested: 6.4.0
    source: https://github.com/redis/node-redis#disconnecting
    fix: connect again when Redis answers READONLY
    code: |2
        const client = createClient({ url: process.env.REDIS_URL });
      + function leaveReplica(client, error) {
      +   if (!client.isReady || !error.message.includes("READONLY")) return;
      +   client.destroy();
      +   client.connect().catch(() => {});
      + }
      ...
      + leaveReplica(client, error); // wherever a write fails
        response.statusCode = 503;
      ...
      + leaveReplica(blocking, error); // and a blocking read
        await sleep(1000);
    price: a refused write also fails the other commands that wait on its client
  - cause: no-timeout
    versions: ">=5"
    tested: 6.4.0
    source: https://github.com/redis/node-redis/blob/master/packages/client/lib/client/socket.ts
    fix: connect again when PING gets no answer. Do not use socketTimeout, which each write restarts
    code: |2
      - const client = createClient({ url: process.env.REDIS_URL });
      + const socket = { keepAliveInitialDelay: 5000 }; // for subscribers and blocking reads
      + const client = createClient({ url: process.env.REDIS_URL, socket });
      + const watchdog = setInterval(() => {
      +   if (!client.isReady) return;
      +   client.destroy();
      +   client.connect().catch(() => {});
      + }, 10000).unref();
      + setInterval(() => client.ping().then(() => watchdog.refresh(), () => {}), 1000).unref();
    timeout: 10s
    price: >-
      commands now fail when Redis is silent for 10 s, and a failed write may have been stored; give blocking reads
      their own client without the watchdog
  - cause: no-keepalive
    versions: ">=5"
    tested: 6.4.0
    source: https://github.com/redis/node-redis/blob/master/docs/client-configuration.md
    fix: start TCP keepalives after 5 s
    code: |2
      - const client = createClient({ url: process.env.REDIS_URL });
      + const socket = { keepAliveInitialDelay: 5000 }; // duplicate() passes it on
      + const client = createClient({ url: process.env.REDIS_URL, socket });
    timeout: 10s
    price: a network outage of 10 s can now end these connections; messages are lost until they are back
