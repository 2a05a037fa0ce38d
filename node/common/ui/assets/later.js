// What a member does in a list goes through an outbox in this browser, so that it needs no
// network. A page that is to be kept opens without one, and one that follows topics is live.
//
// An action is stored with its signature before it is sent, and the same bytes go out until their
// end is known: it happens once, whichever answer is lost.

import { ask, cluster, held, named, post, Refused, show, signature, texts } from "./key.js";

/**
 * @typedef {{
 *   id: string,
 *   page: string,
 *   form: string,
 *   words: string,
 *   name: string,
 *   body: {before?: Record<string, unknown>, after?: Record<string, unknown>, fields?: object},
 *   action?: object,
 *   refused?: string,
 * }} Entry
 */

const OUTBOX = `dctrl later ${cluster}`;
const PAGE = `dctrl page ${cluster} ${location.pathname}`;
/** Characters of a page that is kept: browsers have room for about five million. */
const PAGE_MAX = 2_000_000;
/** Milliseconds after which something is tried again. */
const AGAIN = 3000;

let isOffline = false;
/** Whether the server would show something else now. */
let isStale = false;
let isFollowing = false;

/**
 * Where the browser's room is used up, the kept pages give way.
 * @param {string} key
 * @param {string} value
 */
function keep(key, value) {
  try {
    localStorage.setItem(key, value);
  } catch {
    const pages = Object.keys(localStorage).filter((one) => one.startsWith("dctrl page "));
    pages.forEach((one) => localStorage.removeItem(one));
    localStorage.setItem(key, value);
  }
}

/** @returns {Entry[]} */
function outbox() {
  return JSON.parse(localStorage.getItem(OUTBOX) ?? "[]");
}

/**
 * @param {string} id
 * @param {Entry | undefined} entry what stands in its place, or at the end; or nothing any more
 */
function store(id, entry) {
  const all = outbox();
  const at = all.findIndex((one) => one.id === id);
  all.splice(at < 0 ? all.length : at, 1, ...(entry ? [entry] : []));
  keep(OUTBOX, JSON.stringify(all));
}

/**
 * @param {string} tag
 * @param {string} className
 * @param {(Node | string)[]} inside
 */
function element(tag, className, ...inside) {
  const made = Object.assign(document.createElement(tag), { className });
  made.append(...inside);
  return made;
}

/** @param {HTMLFormElement} form */
function fields(form) {
  const all = form.querySelectorAll("[name]:not([type=hidden])");
  return [.../** @type {NodeListOf<HTMLInputElement>} */ (all)];
}

/**
 * What a form says: its fixed part, and each field at its path.
 * @param {HTMLFormElement} form
 */
function payload(form) {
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

/** @param {Entry} entry */
function row(entry) {
  const { before = {}, after = entry.body.fields ?? {} } = entry.body;
  const isNew = (/** @type {[string, unknown]} */ [name, value]) =>
    value && String(value) !== String(before[name] ?? "");
  const values = Object.entries(after).filter(isNew).map(([, value]) => value);
  const what = element("span", "what", entry.words, element("small", "prose", values.join(" · ")));
  if (!entry.refused) return element("li", "", what);
  const forget = element("button", "act third", texts.forget);
  forget.addEventListener("click", () => {
    store(entry.id, undefined);
    draw();
  });
  const why = element("p", "fault below", `${texts.notTaken} ${entry.refused}`);
  return element("li", "", what, forget, why);
}

/** The next edit begins where one that waits has ended, or where one that was refused began. */
function refill() {
  for (const entry of outbox().filter((one) => one.body.after)) {
    const form = [...document.forms].find((one) => named(one, "_later") === entry.form);
    if (!form || form.dataset.dirty) continue;
    const body = /** @type {HTMLInputElement} */ (form.querySelector("[name=_body]"));
    body.value = form.dataset.shown ??= body.value;
    form.reset();
    if (entry.refused) continue;
    for (const field of fields(form)) {
      const value = entry.body.after?.[field.name.replace("after.", "")];
      field.value = String((Array.isArray(value) ? value.shift() : value) ?? "");
    }
    body.value = JSON.stringify({ ...JSON.parse(body.value), before: payload(form).after });
  }
}

/** Shows what waits, and what was refused. */
function draw() {
  document.getElementById("later")?.remove();
  const all = outbox().filter((one) => one.page === location.pathname || one.refused);
  if (!all.length && !(isOffline && held.querySelector("[data-keep]"))) return;
  const title = isOffline ? texts.noNetwork : texts.notSent;
  const note = isOffline ? texts.offline : "";
  const box = element("div", "", element("h2", "", title), note);
  box.append(element("ul", "rows", ...all.map(row)));
  box.id = "later";
  box.setAttribute("role", "status");
  held.querySelector("h1")?.after(box);
  refill();
}

/**
 * An entry's action with our signature.
 * @param {Entry} entry
 */
async function signed({ name, body }) {
  const key = { "idempotency-key": crypto.randomUUID() };
  const draft = await post(`/api/v1/drafts/${name}?encrypt=true`, body, key);
  return { body: draft.body, ...await signature(draft.sign) };
}

/** Sends what waits, in order, until the network fails. */
async function send() {
  for (let entry; (entry = outbox().find((one) => !one.refused));) {
    try {
      entry.action ??= await signed(entry);
      store(entry.id, entry);
      await post("/api/v1/actions", { action: entry.action, wait_for: "Final" });
      store(entry.id, undefined);
    } catch (error) {
      if (
        !(error instanceof Refused) || /^((http|token|submit|node)\.|text\.key|$)/.test(error.rule)
      ) {
        throw error;
      }
      // What has expired is signed anew. If it was ordered after all, its id is taken by then.
      const isLate = error.rule === "action.expired";
      const left = { ...entry, action: undefined, refused: isLate ? undefined : error.message };
      store(entry.id, error.rule === "promise.id" ? undefined : left);
      if (isLate) throw error;
    }
    isStale = true;
  }
}

/** Sends, and shows the page anew unless somebody is in the middle of something. */
async function sync() {
  const state = () => `${isOffline} ${localStorage.getItem(OUTBOX)}`;
  const before = state();
  try {
    await navigator.locks.request(OUTBOX, send);
    if (isStale && !held.querySelector("details[open] form, [data-dirty], [data-busy]")) {
      isStale = false;
      // The server confirms an action only once.
      const done = held.querySelector("#done");
      if (held.querySelector("[data-follow], [data-keep]")) await show();
      if (done && !held.querySelector("#done")) held.prepend(done);
      isOffline = false;
    }
  } catch (error) {
    isStale = true;
    isOffline = error instanceof TypeError;
  }
  if (state() !== before) draw();
}

/** Listens to the events that change this page, unless that is done already. */
async function follow() {
  const at = held.querySelector("[data-follow]")?.getAttribute("data-follow");
  if (!at || isFollowing || isOffline) return;
  isFollowing = true;
  try {
    const parts = (await ask(at)).body?.pipeThrough(new TextDecoderStream()).getReader();
    for (let part; parts && !(part = await parts.read()).done;) {
      isStale ||= part.value.includes("data:");
      if (isStale) await sync();
    }
  } catch {
    // The next look at the page says what is the matter.
  }
  isFollowing = false;
  isStale = true;
}

held.addEventListener("shown", () => {
  isOffline = false;
  if (held.querySelector("[data-keep]")) {
    if (held.innerHTML.length < PAGE_MAX) keep(PAGE, held.innerHTML);
    else localStorage.removeItem(PAGE);
    navigator.serviceWorker?.register("/me/offline.js", { scope: "/me/lists" }).catch(() => {});
  } else {
    // A list that is shared no more is not kept either.
    localStorage.removeItem(PAGE);
  }
  follow();
  draw();
});

held.addEventListener("unreachable", (event) => {
  const kept = localStorage.getItem(PAGE);
  if (!kept) return;
  event.preventDefault();
  held.innerHTML = kept;
  isOffline = isStale = true;
  draw();
});

held.addEventListener("input", (event) => {
  const { form } = /** @type {HTMLInputElement} */ (event.target);
  if (form) form.dataset.dirty = "yes";
});

held.addEventListener("submit", (event) => {
  const form = /** @type {HTMLFormElement} */ (event.target);
  const [name, key, words] = ["_action", "_later", "_words"].map((one) => named(form, one));
  if (!key) return;
  event.preventDefault();
  event.stopPropagation();
  const body = payload(form);
  if (body.after || body.fields) body.written_at_ms = Date.now();
  else if (outbox().some((one) => one.form === key && !one.refused)) return;
  const id = crypto.randomUUID();
  if (name === "promise.make") body.promise_id = id.replaceAll("-", "");
  store(id, { id, page: location.pathname, form: key, words, name, body });
  delete form.dataset.dirty;
  form.reset();
  form.closest("details")?.removeAttribute("open");
  draw();
  sync();
});

async function keepUp() {
  // No event says that a tool's session has begun or ended.
  isStale ||= !document.hidden && held.querySelector("[data-poll]") !== null;
  await sync();
  follow();
  setTimeout(keepUp, AGAIN);
}

if (globalThis.crypto?.subtle) keepUp();
