name: ioredis
database: redis
packages: [npm:ioredis]
greeting: 'lib-name=ioredis'
advice:
  - cause: blind-retry
    versions: ">=5"
    tested: 5.11.1
    source: https://github.com/redis/ioredis#auto-reconnect
    fix: let commands fail when their connection ends, so that ioredis does not send them again
    code: |2
      - const redis = new Redis(process.env.REDIS_URL);
      - const subscriber = redis.duplicate();
      - const blocking = redis.duplicate();
      + const redis = new Redis(process.env.REDIS_URL, { maxRetriesPerRequest: 0 });
      + const subscriber = redis.duplicate({ maxRetriesPerRequest: null });
      + const blocking = redis.duplicate({ maxRetriesPerRequest: null });
    price: >-
      commands now fail while Redis is away, and a failed write may have been stored; repeat only those that are
      idempotent
  - cause: stays-read-only
    versions: ">=5"
    tested: 5.11.1
    source: https://github.com/redis/ioredis#reconnect-on-error
    fix: connect again when Redis answers READONLY
    code: |2
      - const redis = new Redis(process.env.REDIS_URL);
      + const redis = new Redis(process.env.REDIS_URL, {
      +   reconnectOnError: (error) => error.message.includes("READONLY"),
      + });
    price: each refused write costs a new connection, and ioredis sends the unanswered commands of the old one again
  - cause: no-timeout
    versions: ">=5.4.2"
    tested: 5.11.1
    source: https://github.com/redis/ioredis/blob/main/lib/redis/RedisOptions.ts
    fix: set socketTimeout without resending. Subscribers and blocking reads get keepAlive instead
    code: |2
      - const redis = new Redis(process.env.REDIS_URL);
      - const subscriber = redis.duplicate();
      - const blocking = redis.duplicate();
      + const redis = new Redis(process.env.REDIS_URL, {
      +   socketTimeout: 10000,
      +   maxRetriesPerRequest: 0, // or each write that times out is sent again
      + });
      + const waiting = { keepAlive: 5000, socketTimeout: undefined, maxRetriesPerRequest: null };
      + const subscriber = redis.duplicate(waiting);
      + const blocking = redis.duplicate(waiting);
    timeout: 10s
    price: >-
      commands now fail while Redis is away or silent for 10 s, and a failed write may have been stored. Before ioredis
      6, the timer of a lost connection can close the next one once
  - cause: no-keepalive
    versions: ">=5"
    tested: 5.11.1
    source: https://github.com/redis/ioredis/blob/main/lib/redis/RedisOptions.ts
    fix: set keepAlive for subscribers and blocking reads. Do not give them socketTimeout
    code: |2
      - const subscriber = new Redis(process.env.REDIS_URL);
      - const blocking = new Redis(process.env.REDIS_URL);
      + const subscriber = new Redis(process.env.REDIS_URL, { keepAlive: 5000 });
      + const blocking = new Redis(process.env.REDIS_URL, { keepAlive: 5000 });
    timeout: 10s
    price: a network outage of 10 s can now end these connections; messages are lost until they are back
