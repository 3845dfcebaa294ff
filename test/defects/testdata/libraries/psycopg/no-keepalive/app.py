"""The pool and the notifications of psycopg's manual. Only the pool has TCP timeouts, so the listener hangs."""

import os
import threading
import time

import psycopg
from flask import Flask, request
from psycopg_pool import ConnectionPool

app = Flask(__name__)
timeouts = {"keepalives_idle": 5, "keepalives_interval": 1, "tcp_user_timeout": 10000}
pool = ConnectionPool(os.environ["DATABASE_URL"], kwargs=timeouts, open=True)


def listen() -> None:
    while True:
        try:
            with psycopg.connect(os.environ["DATABASE_URL"], autocommit=True) as conn:
                conn.execute("LISTEN prices")
                for notify in conn.notifies():
                    print(notify)
        except psycopg.OperationalError as error:
            print(error)
            time.sleep(1)


threading.Thread(target=listen, daemon=True).start()


@app.post("/orders")
def order() -> tuple[str, int]:
    with pool.connection() as conn:
        conn.execute("INSERT INTO orders (id) VALUES (%s)", [request.json["id"]])
        conn.execute("INSERT INTO items (id) VALUES (%s)", [request.json["id"]])
    return "", 201
