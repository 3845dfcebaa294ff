// Makes Node.js know the host names of the cluster, which the file hosts beside this one lists, and keeps its servers off
// the local network.
const dns = require("node:dns");
const fs = require("node:fs");
const net = require("node:net");
const path = require("node:path");

const known = new Map();
for (const line of fs.readFileSync(path.join(__dirname, "hosts"), "utf8").split("\n")) {
  const [address, ...names] = line.split(" ");
  for (const name of names) known.set(name, address);
}

const lookup = dns.lookup;
dns.lookup = function (name, options, callback) {
  const address = known.get(name);
  if (!address) return lookup.call(dns, name, options, callback);
  const done = typeof options === "function" ? options : callback;
  const all = typeof options === "object" && options?.all;
  process.nextTick(() => (all ? done(null, [{ address, family: 4 }]) : done(null, address, 4)));
};

const promised = dns.promises.lookup;
dns.promises.lookup = async function (name, options) {
  const address = known.get(name);
  if (!address) return promised.call(dns.promises, name, options);
  return options?.all ? [{ address, family: 4 }] : { address, family: 4 };
};

// A server that names no address, or all of them, listens only for this machine.
const everywhere = new Set([undefined, null, "", "0.0.0.0", "::"]);
const listen = net.Server.prototype.listen;
net.Server.prototype.listen = function (first, ...rest) {
  if (typeof first === "object" && first !== null && first.port !== undefined && everywhere.has(first.host)) {
    return listen.call(this, { ...first, host: "127.0.0.1" }, ...rest);
  }
  const isPort = typeof first === "number" || (typeof first === "string" && /^\d+$/.test(first));
  if (!isPort) return listen.call(this, first, ...rest);
  const named = typeof rest[0] === "string" || rest[0] === undefined || rest[0] === null;
  const host = named ? rest.shift() : undefined;
  return listen.call(this, first, everywhere.has(host) ? "127.0.0.1" : host, ...rest);
};
