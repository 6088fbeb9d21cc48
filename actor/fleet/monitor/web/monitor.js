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
const saidOnce = ["did", "n", "left", "new", "risk", "unrecorded"];
if (saidOnce.some(name => address.searchParams.has(name))) {
  saidOnce.forEach(name => address.searchParams.delete(name));
  history.replaceState(null, "", address);
}

document.documentElement.classList.add("scripted");
document.querySelector(".top [aria-current]")?.scrollIntoView({ block: "nearest", inline: "center" });

// A link to an earlier job unfolds it.
document.getElementById(location.hash.slice(1))?.querySelector("th > details")?.setAttribute("open", "");

document.addEventListener("change", event => event.target.closest("[data-submit]")?.closest("form").requestSubmit());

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

  // Rows must not change under somebody who has ticked some, or is about to click one.
  let pointedAt = -Infinity;
  live.addEventListener("pointermove", event => {
    if (event.target.closest(".rows")) pointedAt = performance.now();
  });
  const isInUse = () => performance.now() - pointedAt < 2 * every ||
    live.querySelector(".tick :checked, .rows :is(a, button, input):is(:hover, :focus-visible)");

  let since = new Date();
  const load = async () => {
    const answer = await fetch(address, { signal: AbortSignal.timeout(10000) });
    if (!answer.ok) throw new Error(answer.status);
    const page = new DOMParser().parseFromString(await answer.text(), "text/html");
    if (isInUse()) return;
    sync(live, page.querySelector("[data-live]"));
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
