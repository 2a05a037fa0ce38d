"use strict";

// What a page shows stands in the page itself. This script only fetches it anew when the
// server says that something has changed, and counts down. Without it a page is whole, too.

const main = /** @type {HTMLElement} */ (document.querySelector("main"));
const isScreen = document.body.classList.contains("screen");

/** Milliseconds after which something is tried again. */
const AGAIN = 3000;

/** When what is shown came, by a clock that nobody can set. */
let came = performance.now();

function countDown() {
  const places = /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll("[data-left]"));
  for (const place of places) {
    const gone = (performance.now() - came) / 1000;
    const left = Math.max(0, Math.floor(Number(place.dataset.left) - gone));
    place.textContent = `${Math.floor(left / 60)}:${String(left % 60).padStart(2, "0")}`;
  }
}

/** The page as it came, before anything counted down in it. */
let shown = main.innerHTML;

/** Counts the renewals, of which only the last one counts. */
let turn = 0;

/**
 * Shows the page as it is now. Without a good answer, what is there stays there.
 * @param {() => Promise<Response>} ask
 */
async function renew(ask = () => fetch(location.href, { headers: { accept: "text/html" } })) {
  turn += 1;
  const mine = turn;
  const answer = await ask().catch(() => undefined);
  if (!answer?.ok) {
    setTimeout(() => mine === turn && renew(), AGAIN);
    return;
  }
  const page = new DOMParser().parseFromString(await answer.text(), "text/html");
  const fresh = /** @type {HTMLElement | null} */ (page.querySelector("main"));
  // Whoever is about to touch something finds it where it was.
  if (!fresh || mine !== turn || fresh.innerHTML === shown) return;
  shown = fresh.innerHTML;
  const focused = document.activeElement?.id;
  main.replaceChildren(...fresh.childNodes);
  document.title = page.title;
  document.documentElement.lang = page.documentElement.lang;
  came = performance.now();
  if (focused) document.getElementById(focused)?.focus();
  countDown();
}

/**
 * Whether these pages answer.
 * @param {string | URL} at
 */
async function answers(at) {
  try {
    return (await fetch(new URL("/look/live.js", at), { cache: "no-store" })).ok;
  } catch {
    return false;
  }
}

/** Whether the page is moving to another place. */
let moving = false;

/** Goes on at the same page elsewhere, if this place is gone and another one is there. */
async function move() {
  if (moving || !main.dataset.others || (await answers(location.href))) return;
  for (const other of main.dataset.others.split(" ")) {
    if (!moving && (await answers(other))) {
      moving = true;
      location.assign(other);
    }
  }
}

/**
 * Hears of changes, also after the server was away.
 * @param {string} place
 */
function listen(place) {
  const events = new EventSource(place);
  events.addEventListener("change", () => renew());
  events.addEventListener("error", () => {
    move();
    // A browser comes back by itself unless it was refused.
    if (events.readyState === EventSource.CLOSED) {
      setTimeout(() => {
        renew();
        listen(place);
      }, AGAIN);
    }
  });
}

/**
 * A machine with four keys: the arrows move, Enter chooses.
 * @param {KeyboardEvent} event
 */
function step(event) {
  const by = { ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1 }[event.key];
  if (!by) return;
  const all = [
    .../** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll("main a, main button")),
  ];
  const at = all.findIndex((one) => one === document.activeElement);
  all.at(at < 0 ? 0 : (at + by + all.length) % all.length)?.focus();
  event.preventDefault();
}

/**
 * A machine's screen has nobody who could load a page again: if the machine does not answer,
 * the page stays.
 * @param {SubmitEvent} event
 */
function send(event) {
  const form = /** @type {HTMLFormElement} */ (event.target);
  const button = /** @type {HTMLButtonElement | null} */ (event.submitter);
  const body = new URLSearchParams(button?.name ? { [button.name]: button.value } : {});
  event.preventDefault();
  renew(() => fetch(form.action, { method: "POST", body }));
}

/** What a barcode scanner has typed so far, and when it typed last. */
let scanned = { code: "", at: 0 };

/**
 * A barcode scanner is a keyboard that types fast, and ends with Enter.
 * @param {KeyboardEvent} event
 */
function scan(event) {
  const code = event.timeStamp - scanned.at < 300 ? scanned.code : "";
  scanned = {
    code: /^[\dA-Za-z-]$/.test(event.key) ? code + event.key : code,
    at: event.timeStamp,
  };
  if (event.key !== "Enter" || code.length < 4) return;
  scanned.code = "";
  event.preventDefault();
  renew(() => fetch("/scan", { method: "POST", body: new URLSearchParams({ code }) }));
}

/**
 * A picker with very many members gets them when its dialog opens or somebody turns to it.
 * @param {Event} event
 */
async function fillPickers({ target }) {
  if (!(target instanceof Element)) return;
  const near = target.closest("form") ?? target.closest("[popover]");
  const short = /** @type {HTMLSelectElement[]} */ ([
    ...(near?.querySelectorAll("select[data-rest]:not([aria-busy])") ?? []),
  ]);
  if (!short[0]) return;
  for (const picker of short) picker.ariaBusy = "true";
  const asked = fetch(short[0].dataset.rest ?? "", { headers: { accept: "text/html" } });
  const text = await asked.then((answer) => answer.text()).catch(() => "");
  const whole = [...new DOMParser().parseFromString(text, "text/html").querySelectorAll("select")];
  for (const picker of short) {
    const { name, value, dataset } = picker;
    const same = whole.find((one) => one.name === name && one.dataset.except === dataset.except);
    picker.ariaBusy = null;
    if (!same) continue;
    const more = [...same.options].filter((one) => one.value && one.value !== value);
    picker.append(...more.map((one) => new Option(one.text, one.value)));
    delete dataset.rest;
  }
}

/**
 * The names that a field suggests come when somebody turns to its form.
 * @param {Event} event
 */
async function fillSuggestions({ target }) {
  if (!(target instanceof Element)) return;
  const lists = [...document.querySelectorAll("datalist[data-later]")];
  const list = lists.find(({ id }) => target.closest("form")?.querySelector(`[list=${id}]`));
  if (!list) return;
  list.removeAttribute("data-later");
  const url = new URL(location.href);
  url.searchParams.set("pick", "all");
  const asked = fetch(url, { headers: { accept: "text/html" } });
  const text = await asked.then((answer) => answer.text()).catch(() => "");
  const whole = new DOMParser().parseFromString(text, "text/html").getElementById(list.id);
  if (whole) list.replaceChildren(...whole.children);
  else list.setAttribute("data-later", "");
}

document.addEventListener("focusin", fillSuggestions);
document.addEventListener("toggle", fillPickers, true);
document.addEventListener("focusin", fillPickers);
document.addEventListener("click", ({ target }) => {
  if (target instanceof Element && target.matches("[data-print]")) print();
});

/** A page that waits for something says after how many milliseconds it wants to be fetched anew. */
async function keepWaiting() {
  const waiting = () => /** @type {HTMLElement | null} */ (main.querySelector("[data-waiting]"));
  const isUsed = document.hidden || document.querySelector(":popover-open, details[open] form");
  if (waiting() && !isUsed) await renew();
  setTimeout(keepWaiting, Number(waiting()?.dataset.waiting ?? 500));
}

if (!isScreen) setTimeout(keepWaiting, 500);
if (main.dataset.live) listen(main.dataset.live);
if (isScreen) {
  document.addEventListener("keydown", step);
  document.addEventListener("keydown", scan);
  document.addEventListener("submit", send);
}
setInterval(countDown, 500);

/** Shows the next part of each QR code that has several. */
function turnFrames() {
  for (const frames of document.querySelectorAll(".frames")) {
    if (frames.firstElementChild) frames.append(frames.firstElementChild);
  }
}

setInterval(turnFrames, 400);
