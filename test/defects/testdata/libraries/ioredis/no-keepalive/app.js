// As the app above, with a timeout for its commands. Only the subscriber and the blocking read hang.
const http = require("node:http");
const { json } = require("node:stream/consumers");
const { setTimeout: sleep } = require("node:timers/promises");
const Redis = require("ioredis");

const redis = new Redis(process.env.REDIS_URL, { socketTimeout: 10000, maxRetriesPerRequest: 0 });
const subscriber = new Redis(process.env.REDIS_URL);
const blocking = new Redis(process.env.REDIS_URL);

subscriber.subscribe("prices");
subscriber.on("message", (channel, message) => console.log(`new price: ${message}`));

(async () => {
  for (;;) {
    try {
      console.log(`export: ${await blocking.blpop("exports", 0)}`);
    } catch (error) {
      console.log(`error: ${error.message}`);
      await sleep(1000);
    }
  }
})();

async function order(id) {
  await redis.multi().rpush("orders", id).sadd("items", id).exec();
  await redis.rpush("receipts", id);
}

http.createServer(async (request, response) => {
  try {
    await order((await json(request)).id);
    response.statusCode = 201;
  } catch (error) {
    console.log(`error: ${error.message}`);
    response.statusCode = 503;
  }
  response.end();
}).listen(3000);
