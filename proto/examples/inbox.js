/// <reference lib="deno.ns" />
// Follows a member's inbox over a WebSocket: each event once and in order, whichever node goes away.
// Where a node has forgotten blocks, an item says so.
// `followInbox` runs in a browser as it is. As a program:
//
//   DCTRL_TOKEN=$(dctrl key token) deno run --allow-net --allow-env inbox.js PAGES_URL...

const PING_EVERY_MS = 20_000;
const PAUSE_MS = 1_000;

/**
 * @typedef {{cursor: string, told: ?{topic: string, event: object}, caught_up: boolean,
 *   lost_until_height: number}} Item
 * @typedef {{code: string, rule: string, message: string}} Refusal
 * @typedef {{id: number, more: boolean, reply?: Item, refusal?: Refusal}} Answer
 */

/**
 * Goes on until a node refuses what another would refuse, too.
 * @param {string[]} nodes the URLs of some nodes' pages
 * @param {() => Promise<string>} token makes a fresh one: a stream ends with its token
 * @param {string} cursor of the last item that was dealt with, or empty
 * @param {(item: Item) => void} take keeps `item.cursor` together with what it does
 * @returns {Promise<never>}
 */
export async function followInbox(nodes, token, cursor, take) {
  for (let turn = 0;; turn++) {
    const call = { id: 1, method: "Inbox", token: await token(), request: { after: cursor } };
    const refusal = await listen(nodes[turn % nodes.length], call, (item) => {
      take(item);
      cursor = item.cursor;
    });
    if (refusal && !["Unavailable", "Exhausted"].includes(refusal.code)) {
      throw new Error(`${refusal.message} (${refusal.rule})`);
    }
    await new Promise((go) => setTimeout(go, PAUSE_MS));
  }
}

/**
 * One connection, to its end.
 * @param {string} node
 * @param {{id: number}} call
 * @param {(item: Item) => void} take
 * @returns {Promise<Refusal | undefined>}
 */
function listen(node, call, take) {
  const url = new URL("/api/v1/socket", node.replace(/^http/, "ws"));
  const socket = new WebSocket(url, "dctrl.v1.json");
  let heard = false;
  return new Promise((resolve, reject) => {
    /** @param {Refusal} [refusal] */
    const end = (refusal) => {
      clearInterval(watch);
      socket.onmessage = socket.onclose = socket.onerror = null;
      socket.close();
      resolve(refusal);
    };
    // A network that has gone closes nothing.
    const watch = setInterval(() => {
      if (!heard) return end();
      heard = false;
      socket.send(JSON.stringify({ id: call.id + 1, method: "Ping" }));
    }, PING_EVERY_MS);
    socket.onopen = () => socket.send(JSON.stringify(call));
    socket.onclose = socket.onerror = () => end();
    socket.onmessage = (message) => {
      heard = true;
      /** @type {Answer} */
      const answer = JSON.parse(message.data);
      if (answer.id === call.id + 1) return;
      try {
        if (answer.reply) take(answer.reply);
        if (!answer.more) end(answer.refusal);
      } catch (error) {
        reject(error);
        end();
      }
    };
  });
}

if (import.meta.main) {
  const token = () => Promise.resolve(Deno.env.get("DCTRL_TOKEN") ?? "");
  await followInbox(Deno.args, token, "", (item) => {
    if (item.told) console.log(item.cursor, item.told.topic, JSON.stringify(item.told.event));
    if (item.lost_until_height) console.log(item.cursor, "this node has forgotten what was before");
    if (item.caught_up) console.log(item.cursor, "that is all for now");
  });
}
