// A worker that ships each order in the transaction of node-postgres's manual.
const http = require("node:http");
const { json } = require("node:stream/consumers");
const { setTimeout } = require("node:timers/promises");
const { Pool } = require("pg");

const pool = new Pool({ connectionString: process.env.DATABASE_URL });
const log = (error) => console.log(`error: ${error.message}`);
pool.on("error", log);

async function ship(id) {
  const client = await pool.connect();
  try {
    await client.query("BEGIN");
    await client.query("INSERT INTO shipments (id) VALUES ($1)", [id]);
    await client.query("UPDATE orders SET shipped = true WHERE id = $1", [id]);
    await client.query("COMMIT");
  } catch (error) {
    await client.query("ROLLBACK");
    throw error;
  } finally {
    client.release();
  }
}

async function work() {
  for (;;) {
    try {
      for (const { id } of (await pool.query("SELECT id FROM orders WHERE NOT shipped")).rows) await ship(id);
    } catch (error) {
      log(error);
    }
    await setTimeout(100);
  }
}

async function serve(request, response) {
  try {
    await pool.query("INSERT INTO orders (id) VALUES ($1)", [(await json(request)).id]);
    response.statusCode = 201;
  } catch (error) {
    log(error);
    response.statusCode = 503;
  }
  response.end();
}

if (process.argv[2] === "worker") work();
else http.createServer(serve).listen(3000);
