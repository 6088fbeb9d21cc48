// Keeps the page up to date, and adds a few shortcuts. All works without it.
"use strict";

const every = 2000; // ms

// sync makes an element like another one, and leaves alone what is the same: the focus, a selected
// text and what was unfolded stay.
function sync(to, from) {
  for (const { name, value } of [...from.attributes]) {
    if (to.getAttribute(name) !== value) to.setAttribute(name, value);
  }
  for (const { name } of [...to.attributes]) {
    if (name !== "open" && !from.hasAttribute(name)) to.removeAttribute(name);
  }
  const next = [...from.childNodes];
  next.forEach((node, i) => {
    const old = to.childNodes[i];
    if (!old) to.append(node);
    else if (old.nodeName !== node.nodeName) old.replaceWith(node);
    else if (node.nodeType === Node.ELEMENT_NODE) sync(old, node);
    else if (old.data !== node.data) old.data = node.data;
  });
  while (to.childNodes.length > next.length) to.lastChild.remove();
}

const address = new URL(location.href);
const saidOnce = ["did", "n", "left", "new", "risk", "unrecorded", "again"];
if (saidOnce.some(name => address.searchParams.has(name))) {
  saidOnce.forEach(name => address.searchParams.delete(name));
  history.replaceState(null, "", address);
}

document.documentElement.classList.add("scripted");
document.querySelector(".top [aria-current]")?.scrollIntoView({ block: "nearest", inline: "center" });

// A link to an earlier job unfolds it.
document.getElementById(location.hash.slice(1))?.querySelector("th > details")?.setAttribute("open", "");

document.addEventListener("change", event => event.target.closest("[data-submit]")?.closest("form").requestSubmit());

// The second click of a double click may land on the next page, where another button has taken the place of the first.
document.addEventListener("click", event => {
  if (event.detail > 1 && event.target.closest("button")) event.preventDefault();
});

document.addEventListener("keydown", event => {
  if (event.key === "/" && !event.target.matches("input:not([type=checkbox]), textarea, select")) {
    event.preventDefault();
    document.querySelector("[name=search]").select();
  }
});

// The box in the heading ticks all rows, and a click with shift those up to the one clicked before.
let lastTicked = null;
document.addEventListener("click", event => {
  const box = event.target;
  if (!box.matches(".tick input")) return;
  const boxes = [...document.querySelectorAll("tbody .tick input")];
  const all = document.querySelector("[data-all]");
  let reached = [];
  if (box === all) {
    reached = boxes;
  } else if (event.shiftKey && boxes.includes(lastTicked)) {
    const ends = [boxes.indexOf(lastTicked), boxes.indexOf(box)];
    reached = boxes.slice(Math.min(...ends), Math.max(...ends) + 1);
  }
  for (const other of reached) other.checked = box.checked;
  lastTicked = box;
  const n = boxes.filter(other => other.checked).length;
  all.checked = n === boxes.length;
  all.indeterminate = n > 0 && n < boxes.length;
  document.querySelector(".ticked output").textContent = n + " selected:";
});

const live = document.querySelector("[data-live]");
if (live) {
  address.searchParams.set("part", "body");
  const pulse = document.querySelector(".pulse");
  const say = (state, text) => {
    pulse.dataset.state = state;
    if (pulse.textContent !== text) pulse.textContent = text;
  };

  // Nothing changes under somebody who has ticked rows, is on the way to a control, or has pressed one. A form that was
  // sent also has to keep its ticket, by which the server knows a second click.
  let pointedAt = -Infinity;
  let isLeaving = false;
  for (const type of ["pointermove", "pointerdown"]) {
    live.addEventListener(type, event => {
      if (event.target.closest(".rows, a, form, :is(table, ol, ul, .head, .paced):has(button)")) pointedAt = performance.now();
    });
  }
  live.addEventListener("submit", () => { isLeaving = true; });
  addEventListener("pageshow", () => { isLeaving = false; });
  const controls = ":is(a, button, input, summary)";
  const isInUse = () => isLeaving || performance.now() - pointedAt < 2 * every ||
    live.querySelector(`.tick :checked, ${controls}:focus-visible`);

  // meaningOf returns where a control is, and what it does.
  const meaningOf = control => {
    const { x, y } = control.getBoundingClientRect();
    const fields = control.form ? [...new FormData(control.form)] : [];
    return JSON.stringify([control.isConnected, x, y, control.href, control.name, control.value, fields]);
  };

  // update changes the page, unless that would move or change the control on which the pointer rests. The browser draws
  // nothing between a change and its reversal.
  const update = next => {
    const control = live.querySelector(`${controls}:hover`);
    const meant = control && meaningOf(control);
    const before = control && live.cloneNode(true);
    sync(live, next);
    if (!control || meaningOf(control) === meant) return true;
    sync(live, before);
    return false;
  };

  let since = new Date();
  const load = async () => {
    const answer = await fetch(address, { signal: AbortSignal.timeout(10000) });
    if (!answer.ok) throw new Error(answer.status);
    const page = new DOMParser().parseFromString(await answer.text(), "text/html");
    if (isInUse() || !update(page.querySelector("[data-live]"))) return say("held", "Paused");
    since = new Date();
    say("live", "Live");
  };
  const refresh = async () => {
    if (isInUse()) {
      say("held", "Paused");
    } else if (!document.hidden) {
      await load().catch(() => say("offline", "Not updated since " + since.toLocaleTimeString()));
    }
    setTimeout(refresh, every);
  };
  say("live", "Live");
  setTimeout(refresh, every);
}
