// A service worker, by which the pages of lists open without a network. It keeps only what is the
// same for everybody: the empty page, the style and the scripts. `later.js` keeps the rest.

const KEPT = "dctrl";
const EMPTY_PAGE = "/me/lists";
const FILES = ["style.css", "live.js", "key.js", "passkey.js", "later.js", "icon.svg"];

/**
 * @typedef {Event & {
 *   request: Request,
 *   waitUntil: (done: Promise<unknown>) => void,
 *   respondWith: (answer: Promise<Response>) => void,
 * }} WorkerEvent
 */

/** Fetches it all anew, as nobody. */
async function keep() {
  const all = [EMPTY_PAGE, ...FILES.map((name) => `/look/${name}`)];
  const kept = await caches.open(KEPT);
  await kept.addAll(all.map((at) => new Request(at, { credentials: "omit" })));
}

addEventListener("install", (event) => /** @type {WorkerEvent} */ (event).waitUntil(keep()));

addEventListener("fetch", (plain) => {
  const event = /** @type {WorkerEvent} */ (plain);
  const { request } = event;
  const isPage = request.mode === "navigate";
  if (request.method !== "GET") return;
  if (!isPage && !new URL(request.url).pathname.startsWith("/look/")) return;
  const kept = async () => (await caches.match(isPage ? EMPTY_PAGE : request)) ?? Response.error();
  event.respondWith(fetch(request).catch(kept));
  if (isPage) event.waitUntil(keep().catch(() => undefined));
});
