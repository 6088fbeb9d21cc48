// Keeps the numbers on the screen up to date, and does nothing else: all works without it.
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
if (address.searchParams.has("did")) { // it is said once
  address.searchParams.delete("did");
  address.searchParams.delete("n");
  address.searchParams.delete("unrecorded");
  history.replaceState(null, "", address);
}

const live = document.querySelector("[data-live]");
if (live) {
  address.searchParams.set("part", "body");
  const note = document.createElement("span");
  note.className = "offline";
  note.setAttribute("role", "status");
  document.querySelector(".top nav").append(note);
  let since = new Date();
  const refresh = async () => {
    if (!document.hidden) {
      try {
        const answer = await fetch(address, { signal: AbortSignal.timeout(10000) });
        if (!answer.ok) throw new Error(answer.status);
        const page = new DOMParser().parseFromString(await answer.text(), "text/html");
        sync(live, page.querySelector("[data-live]"));
        since = new Date();
        note.textContent = "";
      } catch {
        note.textContent = "No news since " + since.toLocaleTimeString();
      }
    }
    setTimeout(refresh, every);
  };
  setTimeout(refresh, every);
}
