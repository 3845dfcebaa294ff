"""A connection for each request, as in the first example of psycopg's manual."""

import os

import psycopg
from flask import Flask, request

app = Flask(__name__)


@app.post("/orders")
def order() -> tuple[str, int]:
    with psycopg.connect(os.environ["DATABASE_URL"]) as conn:
        conn.execute("INSERT INTO orders (id) VALUES (%s)", [request.json["id"]])
    return "", 201
