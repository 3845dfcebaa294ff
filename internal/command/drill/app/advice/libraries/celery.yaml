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
    fix: set TCP timeouts in the transport options. The URL of the broker cannot carry them
    code: |2
      + import socket
        celery = Celery("app", broker=os.environ["REDIS_URL"])
      + celery.conf.broker_transport_options |= {
      +     "socket_keepalive": True,
      +     "socket_keepalive_options": {
      +         socket.TCP_KEEPIDLE: 5, socket.TCP_KEEPINTVL: 1, socket.TCP_USER_TIMEOUT: 10000
      +     },
      + }
    timeout: 10s
    price: &price >-
      a network outage of 10 s now ends the connections to the broker. A task whose acknowledgement is lost with them
      runs twice, so make tasks idempotent first. Needs Linux
  - cause: no-keepalive
    versions: ">=5"
    tested: 5.7.0
    source: https://github.com/celery/kombu/blob/main/kombu/transport/redis.py
    fix: turn on TCP keepalive with short times in the transport options
    code: |2
      + import socket
        celery = Celery("app", broker=os.environ["REDIS_URL"])
      + celery.conf.broker_transport_options |= {
      +     "socket_keepalive": True,
      +     "socket_keepalive_options": {
      +         socket.TCP_KEEPIDLE: 5, socket.TCP_KEEPINTVL: 1, socket.TCP_USER_TIMEOUT: 10000
      +     },
      + }
    timeout: 10s
    price: *price
  - cause: unhandled-error
    versions: ">=5.3"
    tested: 5.7.0
    source: https://docs.celeryq.dev/en/stable/userguide/configuration.html#broker-channel-error-retry
    fix: let the worker reconnect after an error of Redis, such as READONLY
    code: |2
        celery = Celery("app", broker=os.environ["REDIS_URL"])
      + celery.conf.broker_channel_error_retry = True
    price: >-
      the worker now also retries after a permanent error of Redis, such as NOPERM; watch its log. A task that it has
      just taken can still stay reserved until visibility_timeout, and a connection to the old server can stay open
  - cause: blind-retry
    versions: ">=5"
    tested: 5.7.0
    source: https://docs.celeryq.dev/en/stable/userguide/configuration.html#task-publish-retry
    fix: turn off the retries of publishing
    code: |2
        celery = Celery("app", broker=os.environ["REDIS_URL"])
      + celery.conf.task_publish_retry = False
    price: delay() now raises when its connection breaks, and the task may or may not be queued
