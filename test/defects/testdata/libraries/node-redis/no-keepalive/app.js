// As the app above, with a timeout for its commands. Only the subscriber and the blocking read hang.
import http from "node:http";
import { json } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { createClient } from "redis";

const client = createClient({ url: process.env.REDIS_URL });
const watchdog = setInterval(() => {
  if (!client.isReady) return;
  client.destroy();
  client.connect().catch(() => {});
}, 10000).unref();
setInterval(() => client.ping().then(() => watchdog.refresh(), () => {}), 1000).unref();
const subscriber = client.duplicate();
const blocking = client.duplicate();
for (const each of [client, subscriber, blocking]) {
  each.on("error", (error) => console.log(`error: ${error.message}`));
  await each.connect();
}

await subscriber.subscribe("prices", (message) => console.log(`new price: ${message}`));

(async () => {
  for (;;) {
    try {
      console.log("export:", await blocking.blPop("exports", 0));
    } catch (error) {
      console.log(`error: ${error.message}`);
      await sleep(1000);
    }
  }
})();

async function order(id) {
  await client.multi().rPush("orders", id).sAdd("items", id).exec();
  await client.rPush("receipts", id);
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
