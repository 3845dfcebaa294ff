// Lists the products and counts the visits.
const fs = require("node:fs");
const http = require("node:http");
const Redis = require("ioredis");
const { Pool } = require("pg");

const greeting = fs.readFileSync("/greeting", "utf8").trim();
const pool = new Pool({ connectionString: process.env.DATABASE_URL, query_timeout: 5000 });
const cache = new Redis({ host: process.env.CACHE_HOST, socketTimeout: 5000 });
for (const client of [pool, cache]) client.on("error", (error) => console.error(error.message));

http
  .createServer(async (request, response) => {
    try {
      const { rows } = await pool.query("SELECT name FROM products ORDER BY name");
      const visits = await cache.incr("visits");
      response.end(JSON.stringify({ greeting, products: rows.map((row) => row.name), visits }) + "\n");
    } catch (error) {
      response.statusCode = 503;
      response.end(error.message + "\n");
    }
  })
  .listen(3000);
