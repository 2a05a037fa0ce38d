// The server makes pages for members as it makes all others, for whoever shows a key. This
// script makes the key, which never leaves this browser, shows it with each request, and signs
// what a form asks for.

import * as passkey from "./passkey.js";

export const held = /** @type {HTMLElement} */ (document.querySelector("main"));
/** The federation: its identity in hexadecimal. */
export const cluster = held.dataset.cluster ?? "";

/** @type {Record<string, string>} What the scripts can say, in the language of the page. */
export const texts = JSON.parse(held.dataset.texts ?? "{}");

/** Milliseconds after which the page is looked at again, while something is going on. */
const LOOK_AGAIN = 3000;
/** And while nothing is. */
const LOOK_LATER = 15000;
/** What shows that something is. */
const GOING_ON = "#code, .mark.pay, .mark.seen, .mark.coming";
/** Milliseconds for which a token counts. */
const TOKEN_VALID = 10 * 60 * 1000;

/** Milliseconds for which a form that was sent can take effect. */
const FORM_VALID = 60 * 60 * 1000;
/** Seconds for which the cookie shows our pages, from the last visit. */
const PASS_VALID = 14 * 24 * 60 * 60;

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
    opening.onerror = opening.onblocked = reject;
    opening.onsuccess = () => {
      try {
        const transaction = opening.result.transaction("keys", mode);
        const asked = ask(transaction.objectStore("keys"));
        transaction.oncomplete = () => resolve(asked.result);
        transaction.onabort = reject;
      } catch (error) {
        reject(error);
      }
    };
  }).catch(() => fail(texts.noStorage));
}

/**
 * @param {string} text
 * @returns {never}
 */
function fail(text) {
  throw new Error(text);
}

/** This browser's key for this federation. Nothing can read its secret, not even this script. */
async function own() {
  const found = await database("readonly", (keys) => keys.get(cluster));
  if (found) return found;
  const made = await crypto.subtle.generateKey({ name: "Ed25519" }, false, ["sign", "verify"])
    .catch(() => fail(texts.tooOld));
  const pair = /** @type {CryptoKeyPair} */ (made);
  await database("readwrite", (keys) => keys.put(pair, cluster));
  // Some private tabs take a key and then have nothing to give back.
  return await database("readonly", (keys) => keys.get(cluster)) ?? fail(texts.noStorage);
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
 * This browser's key, and its signature of some bytes. All three are in hexadecimal.
 * @param {string} bytes
 */
export async function signature(bytes) {
  const pair = await own();
  return { key: await publicKey(pair), signature: hex(await sign(pair, unhex(bytes))) };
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
 * A token that shows this node, and no other, who asks: PASETO v4.public.
 * @param {CryptoKeyPair} pair
 */
async function token(pair) {
  const now = Date.now() + ahead;
  /** @param {number} ms */
  const time = (ms) => new Date(ms).toISOString().replace(/\.\d+/, "");
  const claims = {
    sub: await publicKey(pair),
    aud: cluster,
    node: held.dataset.node,
    browser: true,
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
 * Learns the server's time from an answer, and returns whether we had it wrong.
 * @param {Response} answer
 */
function setClock(answer) {
  const date = Date.parse(answer.headers.get("date") ?? "");
  const wasWrong = Math.abs(date - Date.now() - ahead) > 5000;
  if (wasWrong) ahead = date - Date.now();
  return wasWrong;
}

/**
 * Whether we have learned the server's time. A device's clock may be wrong, and the first thing that
 * it sends may be a form.
 */
const clockIsSet = fetch(import.meta.url, { method: "HEAD", cache: "no-store" })
  .then(setClock).then(() => true, () => false);

/**
 * Asks the server and shows who we are.
 * @param {string} at
 * @param {RequestInit} [how]
 * @param {CryptoKeyPair} [other] another key than this browser's
 */
export async function ask(at, how = {}, other) {
  const once = async () => {
    const authorization = `Bearer ${await token(other ?? await own())}`;
    return await fetch(at, { ...how, headers: { ...how.headers, authorization } });
  };
  const answer = await once();
  if (!setClock(answer)) return answer;
  // The server's clock has been set, so the cookie and that token had the wrong date.
  await keepPass();
  return answer.status === 401 ? await once() : answer;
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
export async function post(at, body, more = {}) {
  const headers = { "content-type": "application/json", ...more };
  const answer = await ask(at, { method: "POST", headers, body: JSON.stringify(body) });
  const said = await answer.json().catch(() => ({ detail: texts.noAnswer }));
  if (answer.ok) return said;
  throw answer.status < 500 ? new Refused(said) : new Error(said.detail);
}

/** What the page showed last. */
let last = "";

/** Shows the page as it is for us. */
export async function show() {
  const answer = await ask(location.href, { headers: { accept: "text/html" } });
  if (answer.status >= 500 && held.querySelector("[data-keep]")) {
    throw new TypeError(texts.noAnswer);
  }
  if (answer.redirected) history.replaceState(null, "", answer.url);
  const page = new DOMParser().parseFromString(await answer.text(), "text/html");
  const fresh = page.querySelector("main");
  if (!fresh) throw new TypeError(texts.noAnswer);
  if (fresh.innerHTML === last) return;
  last = fresh.innerHTML;
  held.replaceChildren(...fresh.childNodes);
  const header = page.querySelector("body > header");
  if (header) document.querySelector("body > header")?.replaceWith(header);
  document.body.className = page.body.className;
  document.title = page.title;
  held.dispatchEvent(new Event("shown"));
}

/** Whether somebody is typing or reading, whom a new page would disturb. */
function isTyping() {
  return document.activeElement?.matches("input, select, textarea") ||
    document.querySelector("[data-busy], [data-still], :popover-open, details[open] form");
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
 * Sends a form, and returns the JSON that answers it. An error page becomes an exception.
 * @param {string} at
 * @param {FormData | URLSearchParams} body
 * @param {CryptoKeyPair} pair
 */
async function send(at, body, pair) {
  const answer = await ask(at, { method: "POST", body }, pair).catch(() => {
    throw new Error(texts.noAnswer);
  });
  if (answer.ok) return await answer.json();
  const page = new DOMParser().parseFromString(await answer.text(), "text/html");
  const detail = page.getElementById("problem")?.textContent ?? texts.noAnswer;
  throw answer.status < 500 ? new Refused({ detail }) : new Error(detail);
}

/**
 * The stamps of forms whose outcome is not known, by what the form said. Sending the same again
 * with the same stamp takes effect only once.
 * @type {Map<string, string>}
 */
const unsure = new Map();

/**
 * Has the node turn a form into actions, signs them, and returns the page to show next.
 * @param {HTMLFormElement} form
 * @param {HTMLElement | null} button
 * @param {CryptoKeyPair} [other] another key than this browser's
 * @returns {Promise<string>}
 */
async function act(form, button, other) {
  const pair = other ?? await own();
  const fields = new FormData(form, button);
  const pairs = [...fields].map(([name, value]) => [name, String(value)]);
  const said = JSON.stringify(pairs);
  const stamp = unsure.get(said) ?? `${Date.now() + ahead + FORM_VALID}.${crypto.randomUUID()}`;
  unsure.set(said, stamp);
  const body = form.enctype === "multipart/form-data" ? fields : new URLSearchParams(pairs);
  body.set("_stamp", stamp);
  try {
    /** @type {{sign: string[], finish: string}} */
    const draft = await send(form.getAttribute("action") ?? location.href, body, pair);
    const signatures = await Promise.all(draft.sign.map((one) => sign(pair, unhex(one))));
    const signed = new URLSearchParams({ signatures: signatures.map(hex).join("") });
    const { then } = await send(draft.finish, signed, pair);
    unsure.delete(said);
    return then;
  } catch (error) {
    if (error instanceof Refused) unsure.delete(said);
    throw error;
  }
}

/**
 * @param {HTMLFormElement} form
 * @param {Record<string, string>} values of its hidden fields
 */
function fill(form, values) {
  for (const [name, value] of Object.entries(values)) {
    /** @type {HTMLInputElement} */ (form.elements.namedItem(name)).value = value;
  }
}

/** @returns {never} */
function noPasskey() {
  throw new Error(texts.noPasskey);
}

/**
 * @param {HTMLFormElement} form
 * @param {string} terms for whom it is, as JSON
 */
async function addPasskey(form, terms) {
  const member = JSON.parse(terms);
  const known = member.known.map(unhex);
  const made = await passkey.create({ ...member, known }).catch(noPasskey);
  const [rp_id, port] = [location.hostname, location.port || (isSecure ? "443" : "80")];
  fill(form, { credential_id: hex(made.id), public: hex(made.key), rp_id, port });
  await act(form, null);
}

/** Has a passkey admit this browser's key. */
async function signInWithPasskey() {
  const [key, requested_ms] = [await publicKey(await own()), Math.floor(Date.now() + ahead)];
  const rest = unhex(cluster + key + requested_ms.toString(16).padStart(16, "0"));
  const challenge = joined([utf8("dctrl/passkey/1\0"), rest]);
  const { id, response } = await passkey.use(challenge).catch(noPasskey);
  await post("/sign-in/passkey", {
    member_id: new TextDecoder().decode(response.userHandle ?? undefined),
    credential_id: hex(id),
    key,
    requested_ms,
    authenticator_data: hex(response.authenticatorData),
    client_data: hex(response.clientDataJSON),
    signature: hex(response.signature),
  });
}

/**
 * The key in the file that a form names.
 * @param {HTMLFormElement} form
 */
async function readKeyFile(form) {
  const input = /** @type {HTMLInputElement} */ (form.querySelector("[type=file]"));
  const text = await input.files?.[0]?.slice(0, 4096).text();
  const seed = text?.match(/"seed"\s*:\s*"([0-9a-f]{64})"/i)?.[1] ?? fail(texts.noKeyFile);
  const pkcs8 = unhex(`302e020100300506032b657004220420${seed}`);
  const privateKey = await crypto.subtle.importKey("pkcs8", pkcs8, "Ed25519", true, ["sign"]);
  const { kty, crv, x } = await crypto.subtle.exportKey("jwk", privateKey);
  const publicKey = await crypto.subtle.importKey("jwk", { kty, crv, x }, "Ed25519", true, []);
  return { privateKey, publicKey };
}

/**
 * Has the key in a key file admit this browser's key.
 * @param {HTMLFormElement} form
 */
async function signInWithKeyFile(form) {
  await own();
  const pair = await readKeyFile(form);
  const caller = await (await ask("/api/v1/caller", {}, pair)).json();
  const member = caller.member?.id ?? fail(texts.noKeyFile);
  // Ours may have been revoked, or somebody else's.
  await replaceRevokedKey(new Refused({ detail: "", rule: "key.former" }));
  const { key, proof } = await agreed("key", "", member);
  fill(form, { "key.key": key, proof });
  await act(form, null, pair);
}

/**
 * Has the key in a key file sign an application's request, for a browser that is signed in already.
 * @param {HTMLFormElement} form
 * @param {string} request its id
 * @param {string} member
 */
async function signInAgain(form, request, member) {
  const proof = await agreed("again", request, member, await readKeyFile(form));
  await post(`/me/sso/${request}/key-file`, proof);
}

/** Destroys this browser's key, and all that it has kept of the member's pages. */
async function signOut() {
  await database("readwrite", (keys) => keys.delete(cluster));
  Object.keys(localStorage).filter((one) => one.includes(cluster))
    .forEach((one) => localStorage.removeItem(one));
  // A cookie for a new key takes the place of the old one.
  await keepPass();
  await fetch("/sign-out", { method: "POST", redirect: "manual" });
  location.assign("/me");
}

/**
 * Makes a key for the command line, has it added, and saves it as a file. The node never sees its
 * secret.
 * @param {HTMLFormElement} form
 * @param {string} member
 */
async function addKeyFile(form, member) {
  const made = await crypto.subtle.generateKey({ name: "Ed25519" }, true, ["sign", "verify"]);
  const pair = /** @type {CryptoKeyPair} */ (made);
  const { key, proof } = await agreed("key", "", member, pair);
  fill(form, { "key.key": key, proof });
  await act(form, null);
  // In PKCS #8, an Ed25519 key ends with its seed.
  const seed = hex((await crypto.subtle.exportKey("pkcs8", pair.privateKey)).slice(-32));
  const curve_secret = hex(crypto.getRandomValues(new Uint8Array(32)));
  const file = new Blob([JSON.stringify({ kind: "dctrl-key/1", seed, curve_secret }), "\n"]);
  const link = { href: URL.createObjectURL(file), download: `${member}.key` };
  Object.assign(document.createElement("a"), link).click();
}

/**
 * This browser's key, with its proof that it is to be a member's.
 * @param {string} domain
 * @param {string} invitation its key or a request's id, if there is one
 * @param {string} member
 * @param {CryptoKeyPair} [other] another key than this browser's
 */
async function agreed(domain, invitation, member, other) {
  const pair = other ?? await own();
  const bytes = joined([utf8(`dctrl/${domain}/1\0`), unhex(cluster + invitation), utf8(member)]);
  return { member_id: member, key: await publicKey(pair), proof: hex(await sign(pair, bytes)) };
}

/**
 * Accepts the invitation or the sign-in link of this page.
 * @param {object} consent
 * @param {HTMLFormElement} form
 */
async function join(consent, form) {
  await post(location.pathname, { ...consent, name: named(form, "name") });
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
  place.scrollIntoView({ block: "nearest" });
}

/**
 * Makes a new key if a sign-in has failed because ours was revoked, and returns whether it did.
 * @param {unknown} error
 */
async function replaceRevokedKey(error) {
  if (!(error instanceof Refused && error.rule === "key.former")) return false;
  if ((await ask("/api/v1/caller")).status !== 401) return false;
  await database("readwrite", (keys) => keys.delete(cluster));
  await keepPass();
  return true;
}

/** @param {SubmitEvent} event */
async function submit(event) {
  const form = /** @type {HTMLFormElement} */ (event.target);
  const member = named(form, "member_id").toLowerCase();
  const { join: invitation, pairing, keyFile, signIn, newPasskey, again } = form.dataset;
  const [isSigned, withPasskey, signsOut] = ["_stamp", "_passkey", "_sign_out"]
    .map((name) => new FormData(form).has(name));
  const isOurs = isSigned || withPasskey || signsOut || invitation || signIn || again;
  if (!isOurs && pairing === undefined) return;
  event.preventDefault();
  if (form.dataset.busy) return;
  form.dataset.busy = "yes";
  try {
    await clockIsSet;
    let then = named(form, "_then");
    if (keyFile) await addKeyFile(form, keyFile);
    else if ("withKeyFile" in form.dataset) await signInWithKeyFile(form);
    else if (newPasskey) await addPasskey(form, newPasskey);
    else if (withPasskey) await signInWithPasskey();
    else if (isSigned) then = await act(form, event.submitter);
    else if (invitation) await join(await agreed("invitation", invitation, member), form);
    else if (signIn) await join(await agreed("key", "", signIn), form);
    else if (again) await signInAgain(form, again, member);
    else if (!signsOut) await post("/me/knock", await agreed("key", "", member));
    if (signsOut) return await signOut();
    if (then && new URL(then, location.href).href !== location.href) return location.assign(then);
    last = "";
    await show();
    document.querySelector("#done, #pending")?.scrollIntoView({ block: "nearest" });
  } catch (error) {
    const namesOwnKey = !isSigned && (withPasskey || invitation || signIn);
    if (namesOwnKey && await replaceRevokedKey(error)) setTimeout(() => form.requestSubmit());
    else tell(form, error);
  } finally {
    delete form.dataset.busy;
  }
}

const isSecure = location.protocol === "https:";

/**
 * How the cookie for this node and this key begins.
 * @param {CryptoKeyPair} pair
 */
async function passStart(pair) {
  const name = `${isSecure ? "__Host-" : ""}dctrl-pass-${held.dataset.node?.slice(0, 8)}`;
  return `${name}=${await publicKey(pair)}`;
}

/**
 * Keeps a cookie with which this node shows our pages at once. It signs nothing, and no other node
 * accepts it.
 */
async function keepPass() {
  const pair = await own();
  const end = Math.floor((Date.now() + ahead) / 1000) + PASS_VALID;
  const signature = hex(await sign(pair, utf8(`dctrl/page-pass/1\0${held.dataset.node}.${end}`)));
  const terms = `Path=/; Max-Age=${PASS_VALID}; SameSite=Lax${isSecure ? "; Secure" : ""}`;
  document.cookie = `${await passStart(pair)}.${end}.${signature}; ${terms}`;
}

async function start() {
  const hasPass = document.cookie.includes(await passStart(await own()));
  if (hasPass && !held.querySelector("[data-anonymous]")) {
    last = held.innerHTML;
    held.dispatchEvent(new Event("shown"));
    // The cookie works. Renewed by this device's own clock, it might not.
    if (await clockIsSet) await keepPass();
  } else {
    await clockIsSet;
    await keepPass();
    await show();
  }
  setTimeout(watch, LOOK_AGAIN);
}

/** @param {unknown} error */
function giveUp(error) {
  held.querySelector("[data-anonymous]")?.removeAttribute("data-anonymous");
  tell(held, error);
}

document.documentElement.classList.toggle("no-passkeys", !passkey.canWork());
if (globalThis.crypto?.subtle) {
  document.addEventListener("submit", submit);
  start().catch((error) => {
    const isFinal = [texts.tooOld, texts.noStorage].includes(error.message);
    const unreachable = new Event("unreachable", { cancelable: true });
    if (isFinal || held.dispatchEvent(unreachable)) giveUp(error);
  });
} else {
  giveUp(texts.needsHttps);
}
