// Makes pages quicker; everything works without it.
"use strict";

const all = (query, within = document) => [...within.querySelectorAll(query)];

for (const zone of all("input[name=zone]")) zone.value = Intl.DateTimeFormat().resolvedOptions().timeZone || "";

// A double press sends one form.
const sent = new WeakMap();
addEventListener("submit", (event) => {
  if (Date.now() - sent.get(event.target) < 3000) event.preventDefault();
  else sent.set(event.target, Date.now());
});

// Files are checked before they are sent, and a bar shows that they are on their way.
for (const input of all("[data-limits]")) {
  const { largest, most, limits } = input.dataset;
  const bar = document.createElement("progress");
  input.onchange = () =>
    input.setCustomValidity(input.files.length > most || [...input.files].some(({ size }) => size > largest) ? limits : "");
  input.form.addEventListener("submit", () => input.files.length && input.after(bar));
  addEventListener("pageshow", () => bar.remove());
}

// Typed text is not lost. The chair's desk has its own script for that.
const isUnsent = ({ value, defaultValue, form }) =>
  value !== defaultValue || (value && form.querySelector("[role=alert], [aria-invalid], textarea[autofocus]")); // refused
const listUnsent = (within) => all("form:not(#desk) textarea, form#agenda input", within).filter(isUnsent);
// The name begins with the reader, so that the next person in this tab does not get the text.
const nameBox = ({ name, form }) => {
  const keys = all("[name=form], input[name^=arg-]:not([name=arg-seen])", form).map(({ value }) => value);
  return [document.body.dataset.reader, ...keys, name].join();
};

// Saving one box takes the others along, each with the version from which its writer began.
const carry = (box) => {
  if (!box.form.elements.form) return false;
  try {
    sessionStorage.setItem(nameBox(box), JSON.stringify([box.value, box.form.elements["arg-seen"]?.value]));
    return true;
  } catch {
    return false;
  }
};
try {
  for (const box of all("form textarea")) {
    const carried = JSON.parse(sessionStorage.getItem(nameBox(box)));
    if (!carried) continue;
    sessionStorage.removeItem(nameBox(box));
    box.value = carried[0];
    if (carried[1] && box.form.elements["arg-seen"]) box.form.elements["arg-seen"].value = carried[1];
    box.closest("details")?.setAttribute("open", "");
  }
} catch {} // without storage, nothing was carried

// Every other way to leave the page asks first.
let submission;
addEventListener("submit", (event) => (submission = event));
addEventListener("beforeunload", (event) => {
  const form = submission?.defaultPrevented ? null : submission?.target;
  submission = null;
  const others = listUnsent().filter((box) => box.form !== form);
  if (others.length && !(form?.querySelector("textarea") && others.every(carry))) event.preventDefault();
});

// A text box takes only the words of a pasted link, so its address is added after them. Tables stay as they are.
addEventListener("paste", (event) => {
  if (!event.target.matches?.("textarea:not([name=field-list])")) return;
  const { body } = new DOMParser().parseFromString(event.clipboardData.getData("text/html"), "text/html");
  const plain = event.clipboardData.getData("text/plain").replaceAll("\r\n", "\n");
  let text = plain;
  for (const link of all("a[href^=http i], a[href^='mailto:' i]", body).reverse()) {
    const address = link.getAttribute("href").replace(/^mailto:/i, "");
    if (plain.includes(address)) continue;
    const words = link.textContent.trim().replace(/[^\w\s]/g, "\\$&").replace(/\s+/g, "\\s+");
    const find = (within) => (words ? [...within.matchAll(new RegExp(words, "g"))] : []);
    const before = new Range();
    before.setStart(body, 0);
    before.setEndBefore(link);
    const place = find(plain)[find(before.toString()).length];
    const end = place ? place.index + place[0].length : text.length;
    text = `${text.slice(0, end)} (${address})${text.slice(end)}`;
  }
  if (text === plain) return;
  event.preventDefault();
  document.execCommand("insertText", false, text); // unlike other ways, it can be undone
});

// A confirmation is about one moment, so it goes with a reload.
// One with a code stays, because that may be shown only once.
if (document.querySelector("#answer[data-once]") && !document.querySelector("#answer code")) {
  const plain = new URL(location);
  plain.searchParams.delete("done");
  history.replaceState(null, "", plain);
}

// Tapping the options ranks them one after the other; tapping one again takes it out.
for (const ranking of all(".ranking")) {
  const lists = all("select", ranking);
  ranking.querySelector("[hidden]").hidden = false;
  ranking.addEventListener("click", (event) => {
    const list = event.target.closest("label")?.control;
    if (!list) return;
    event.preventDefault();
    const taken = lists.map(({ value }) => +value);
    const own = +list.value;
    let next = 1;
    while (taken.includes(next)) next++;
    list.value = own ? "" : next;
    if (own && !lists.some(({ value }) => +value === own))
      for (const other of lists) if (+other.value > own) other.value -= 1;
    ranking.querySelector("output").textContent = `${list.labels[0].textContent}: ${list.value || "–"}`;
  });
}

// Parts marked "live" are kept fresh; a page that is cut off says so and tries again.
const { events } = document.body.dataset;
const address = new URL(events ?? "", location);
const live = all(".live");
const show = (id, on) => all(id).forEach((part) => (part.hidden = !on));
const late = () => Date.now() - lastEventAt > 25000;
const counts = {};
const waiting = {};
const painted = new WeakMap();
let source, shown, lastEventAt = Date.now();

// A part waits while its reader is busy in it. `shown` names the parts that the page would have now.
const renewParts = () => {
  for (const part of live) {
    if (!(part.id in waiting) || part.contains(document.activeElement) || listUnsent(part).length) continue;
    part.innerHTML = waiting[part.id];
    delete waiting[part.id];
  }
  show("#news", !live[0] || live.some(({ id }) => id in waiting || !shown.includes(`${id}_`)));
};

const renewCounts = () => {
  for (const place of all("[data-vote]")) {
    const count = counts[place.dataset.vote];
    if (!count || painted.get(place) === count) continue;
    painted.set(place, count);
    if (place.dataset.shows) place.textContent = count[place.dataset.shows];
    else if ("html" in count) place.innerHTML = count.html;
    else [...place.children].forEach((seat, at) => (seat.className = at < count.cast ? "" : "none"));
  }
};

const follow = () => {
  source?.close();
  source = new EventSource(address);
  source.addEventListener("turnout", ({ data }) => Object.assign(counts, JSON.parse(data)));
  source.addEventListener("news", ({ data, lastEventId }) => {
    Object.assign(waiting, JSON.parse(data));
    shown = lastEventId;
    address.searchParams.set("shown", shown);
  });
  // Each update ends with an empty message.
  source.onmessage = () => {
    lastEventAt = Date.now();
    if (shown) renewParts();
    renewCounts();
  };
};

if (events) {
  follow();
  setInterval(() => {
    show("#stale", late());
    if (late()) follow();
  }, 20000);
}
