name: Celery
database: redis
packages: [pypi:celery]
over: [redis-py]
statements: 'celery|kombu|unacked'
advice:
  - cause: no-timeout
    versions: ">=5"
    tested: 5.7.0
    source: https://github.com/celery/kombu/blob/main/kombu/transport/redis.py
    fix: set TCP timeouts in the transport options, which the broker's URL cannot carry, and make tasks idempotent
    code: &code |2
      + import socket
        celery = Celery("app", broker=os.environ["REDIS_URL"])
      + celery.conf.broker_transport_options |= {
      +     "socket_keepalive": True,
      +     "socket_keepalive_options": {
      +         socket.TCP_KEEPIDLE: 5, socket.TCP_KEEPINTVL: 1, socket.TCP_USER_TIMEOUT: 10000
      +     },
      + }
      ...
        CREATE TABLE orders (id text NOT NULL);
      + CREATE TABLE IF NOT EXISTS done (id text PRIMARY KEY);
      ...
        with psycopg.connect(os.environ["DATABASE_URL"]) as conn:
      +     # A task whose acknowledgement is lost runs again. Store its id in the transaction of its writes.
      +     task_id = celery.current_task.request.id
      +     if conn.execute("INSERT INTO done VALUES (%s) ON CONFLICT DO NOTHING", [task_id]).rowcount == 0:
      +         return
    timeout: 10s
    price: &price >-
      a network outage of 10 s now ends the connections to the broker. Each task adds a row to the table done, so delete
      old ones. Effects outside of the database, such as mail, can repeat. Needs Linux
  - cause: no-keepalive
    versions: ">=5"
    tested: 5.7.0
    source: https://github.com/celery/kombu/blob/main/kombu/transport/redis.py
    fix: turn on TCP keepalive with short times in the transport options, and make tasks idempotent
    code: *code
    timeout: 10s
    price: *price
  - cause: blind-retry
    versions: ">=5"
    tested: 5.7.0
    source: https://docs.celeryq.dev/en/stable/userguide/configuration.html#task-publish-retry
    fix: turn off the retries of publishing
    code: |2
        celery = Celery("app", broker=os.environ["REDIS_URL"])
      + celery.conf.task_publish_retry = False
    price: delay() now raises when its connection breaks, and the task may or may not be queued
