// The server makes pages for members as it makes all others, for whoever shows a key. This
// script makes the key, which never leaves this browser, shows it with each request, and signs
// what a form asks for.

export const held = /** @type {HTMLElement} */ (document.querySelector("main"));
/** The federation: its identity in hexadecimal. */
export const cluster = held.dataset.cluster ?? "";

/** Milliseconds after which the page is looked at again, while something is going on. */
const LOOK_AGAIN = 3000;
/** And while nothing is. */
const LOOK_LATER = 15000;
/** What shows that something is. */
const GOING_ON = "#code, .mark.pay, .mark.seen, .mark.coming";
/** Milliseconds for which a token counts. */
const TOKEN_VALID = 10 * 60 * 1000;

/** By how many milliseconds the server's clock is ahead of ours. */
let ahead = 0;

/** @param {ArrayBuffer | Uint8Array} bytes */
function hex(bytes) {
  return Array.from(new Uint8Array(bytes), (byte) => byte.toString(16).padStart(2, "0")).join("");
}

/** @param {string} text */
function unhex(text) {
  return Uint8Array.from(text.match(/../g) ?? [], (pair) => parseInt(pair, 16));
}

/** @param {string} text */
function utf8(text) {
  return new TextEncoder().encode(text);
}

/** @param {Uint8Array[]} parts */
function joined(parts) {
  return Uint8Array.from(parts.flatMap((part) => [...part]));
}

/**
 * Asks the browser's own database of keys.
 * @param {IDBTransactionMode} mode
 * @param {(keys: IDBObjectStore) => IDBRequest} ask
 * @returns {Promise<CryptoKeyPair | undefined>}
 */
function database(mode, ask) {
  return new Promise((resolve, reject) => {
    const opening = indexedDB.open("dctrl", 1);
    opening.onupgradeneeded = () => opening.result.createObjectStore("keys");
    opening.onerror = () => reject(opening.error);
    opening.onsuccess = () => {
      const asked = ask(opening.result.transaction("keys", mode).objectStore("keys"));
      asked.onsuccess = () => resolve(asked.result);
      asked.onerror = () => reject(asked.error);
    };
  });
}

/** This browser's key for this federation. Nothing can read its secret, not even this script. */
async function own() {
  const found = await database("readonly", (keys) => keys.get(cluster));
  if (found) return found;
  const made = await crypto.subtle.generateKey({ name: "Ed25519" }, false, ["sign", "verify"]);
  const pair = /** @type {CryptoKeyPair} */ (made);
  await database("readwrite", (keys) => keys.put(pair, cluster));
  return pair;
}

/**
 * @param {CryptoKeyPair} pair
 * @param {Uint8Array<ArrayBuffer>} bytes
 */
async function sign(pair, bytes) {
  return new Uint8Array(await crypto.subtle.sign({ name: "Ed25519" }, pair.privateKey, bytes));
}

/** @param {CryptoKeyPair} pair */
async function publicKey(pair) {
  return hex(await crypto.subtle.exportKey("raw", pair.publicKey));
}

/**
 * Parts with their lengths, as PASETO signs them.
 * @param {Uint8Array[]} parts
 */
function encoded(parts) {
  /** @param {number} number */
  const length = (number) => new Uint8Array(new BigUint64Array([BigInt(number)]).buffer);
  return joined([length(parts.length), ...parts.flatMap((part) => [length(part.length), part])]);
}

/**
 * A token that shows who asks: PASETO v4.public.
 * @param {CryptoKeyPair} pair
 */
async function token(pair) {
  const now = Date.now() + ahead;
  /** @param {number} ms */
  const time = (ms) => new Date(ms).toISOString().replace(/\.\d+/, "");
  const claims = {
    sub: await publicKey(pair),
    aud: cluster,
    iat: time(now),
    nbf: time(now),
    exp: time(now + TOKEN_VALID),
  };
  const head = "v4.public.";
  const message = utf8(JSON.stringify(claims));
  const none = new Uint8Array();
  const signature = await sign(pair, encoded([utf8(head), message, none, none]));
  const text = btoa(String.fromCharCode(...message, ...signature));
  return head + text.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}

/**
 * Asks the server and shows who we are.
 * @param {string} at
 * @param {RequestInit} [how]
 */
export async function ask(at, how = {}) {
  const authorization = `Bearer ${await token(await own())}`;
  const answer = await fetch(at, { ...how, headers: { ...how.headers, authorization } });
  const date = Date.parse(answer.headers.get("date") ?? "");
  if (Math.abs(date - Date.now() - ahead) > 5000) ahead = date - Date.now();
  return answer;
}

/** What the server has refused, so that it has not happened. */
export class Refused extends Error {
  /** @param {{detail: string, rule?: string}} problem */
  constructor(problem) {
    super(problem.detail);
    this.rule = problem.rule ?? "";
  }
}

/**
 * @param {string} at
 * @param {unknown} body
 * @param {Record<string, string>} [more] headers
 */
async function post(at, body, more = {}) {
  const headers = { "content-type": "application/json", ...more };
  const answer = await ask(at, { method: "POST", headers, body: JSON.stringify(body) });
  const said = await answer.json().catch(() => ({ detail: "The answer cannot be read." }));
  if (answer.ok) return said;
  throw answer.status < 500 ? new Refused(said) : new Error(said.detail);
}

const NO_ANSWER = "The page does not answer. Try again in a little while.";

/** What the page showed last. */
let last = "";

/** Shows the page as it is for us. */
export async function show() {
  const answer = await ask(location.href, { headers: { accept: "text/html" } });
  if (answer.status >= 500 && held.querySelector("[data-keep]")) throw new TypeError(NO_ANSWER);
  if (answer.redirected) history.replaceState(null, "", answer.url);
  const page = new DOMParser().parseFromString(await answer.text(), "text/html");
  const fresh = page.querySelector("main");
  if (!fresh) throw new TypeError(NO_ANSWER);
  if (fresh.innerHTML === last) return;
  last = fresh.innerHTML;
  held.replaceChildren(...fresh.childNodes);
  document.title = page.title;
  held.dispatchEvent(new Event("shown"));
}

/** Whether somebody is typing or reading, whom a new page would disturb. */
function isTyping() {
  return document.activeElement?.matches("input, select, textarea") ||
    document.querySelector("[data-busy], [data-still]");
}

async function watch() {
  if (!document.hidden && !isTyping()) await show().catch(() => undefined);
  setTimeout(watch, held.querySelector(GOING_ON) ? LOOK_AGAIN : LOOK_LATER);
}

/**
 * @param {HTMLFormElement} form
 * @param {string} name of a field
 */
export function named(form, name) {
  return String(new FormData(form).get(name) ?? "").trim();
}

/**
 * What a form says: its fixed part, and each field at its path.
 * @param {HTMLFormElement} form
 */
export function payload(form) {
  const body = JSON.parse(named(form, "_body") || "{}");
  const all = /** @type {NodeListOf<HTMLInputElement>} */ (form.querySelectorAll("[name]"));
  for (const field of all) {
    const path = field.name.split(".");
    const name = path.pop();
    if (!name || name.startsWith("_") || !field.value) continue;
    if (field.type === "checkbox" && !field.checked) continue;
    const place = path.reduce((at, part) => (at[part] ??= {}), body);
    const value = { number: Number(field.value), checkbox: true }[field.type] ?? field.value.trim();
    place[name] = Array.isArray(place[name]) ? [...place[name], value] : value;
  }
  return body;
}

/**
 * What a form says, with its personal data sealed by the node.
 * @param {{plain?: unknown}} body
 */
async function sealed(body) {
  return body.plain ? await post("/me/seal", body) : body;
}

/**
 * Idempotency keys of what may have happened or not, by what was asked. Whoever asks for the
 * same again, because no answer came, gets it once.
 * @type {Map<string, string>}
 */
const unsure = new Map();

/**
 * An action with our signature.
 * @param {string} name
 * @param {unknown} body
 * @param {string} key with the same one it is the same action
 */
export async function signed(name, body, key) {
  const at = `/api/v1/drafts/${name}?encrypt=true`;
  const draft = await post(at, body, { "idempotency-key": key });
  const pair = await own();
  const signature = hex(await sign(pair, unhex(draft.sign)));
  return { body: draft.body, key: await publicKey(pair), signature };
}

/**
 * Has it ordered, and says whether it has only made an offer or a proposal.
 * @param {object} action
 */
export async function hand(action) {
  const reply = await post("/api/v1/actions", { action, wait_for: "Final" });
  return /^(offer|decision)\/o?[0-9a-f]{16,}$/.test(reply.receipt?.subject ?? "");
}

/**
 * Has an action ordered that we sign.
 * @param {string} name
 * @param {unknown} body
 */
async function act(name, body) {
  const asked = `${name} ${JSON.stringify(body)}`;
  const key = unsure.get(asked) ?? crypto.randomUUID();
  unsure.set(asked, key);
  try {
    const isPending = await hand(await signed(name, body, key));
    unsure.delete(asked);
    return isPending;
  } catch (error) {
    if (error instanceof Refused) unsure.delete(asked);
    throw error;
  }
}

/**
 * This browser's key, with its proof that it is to be a member's.
 * @param {string} domain
 * @param {string} invitation its key, if there is one
 * @param {string} member
 */
async function agreed(domain, invitation, member) {
  const pair = await own();
  const bytes = joined([utf8(`dctrl/${domain}/1\0`), unhex(cluster + invitation), utf8(member)]);
  return { member_id: member, key: await publicKey(pair), proof: hex(await sign(pair, bytes)) };
}

/**
 * Accepts the invitation of this page.
 * @param {string} invitation
 * @param {string} member
 * @param {string} name
 */
async function join(invitation, member, name) {
  await post(location.pathname, { ...await agreed("invitation", invitation, member), name });
  // The key is the member's only one: the browser is not to clear it away to make room.
  navigator.storage?.persist?.();
}

/**
 * @param {HTMLElement} form
 * @param {unknown} error
 */
function tell(form, error) {
  const place = form.querySelector(".fault") ?? form.appendChild(document.createElement("p"));
  place.className = "fault";
  place.setAttribute("role", "alert");
  place.textContent = error instanceof Error ? error.message : String(error);
}

/** @param {SubmitEvent} event */
async function submit(event) {
  const form = /** @type {HTMLFormElement} */ (event.target);
  const [action, then] = [named(form, "_action"), named(form, "_then")];
  const member = named(form, "member_id").toLowerCase();
  const invitation = form.dataset.join;
  if (!action && !invitation && form.dataset.knock === undefined) return;
  event.preventDefault();
  if (form.dataset.busy) return;
  form.dataset.busy = "yes";
  try {
    let isPending = false;
    if (action) isPending = await act(action, await sealed(payload(form)));
    else if (invitation) await join(invitation, member, named(form, "name"));
    else await post("/me/knock", await agreed("key", "", member));
    delete form.dataset.busy;
    if (isPending) location.assign("?pending");
    else if (then) location.assign(then);
    else await show();
  } catch (error) {
    delete form.dataset.busy;
    tell(form, error);
  }
}

if (globalThis.crypto?.subtle) {
  document.addEventListener("submit", submit);
  show()
    .then(() => setTimeout(watch, LOOK_AGAIN))
    .catch((error) => {
      if (held.dispatchEvent(new Event("unreachable", { cancelable: true }))) tell(held, error);
    });
} else {
  tell(held, "This page needs an address that begins with https.");
}
