// Keeps the demonstration's tour up to date without reloading; everything works without it.
"use strict";

const find = (query, within = document) => within.querySelector(query);
const describe = (part) => [part, find("#marked", part), find("[aria-current]", part)].map((one) => one?.textContent).join();

// Scrolls a chat to the message with the marked button, without moving the page.
const reveal = () => {
  const marked = find("ol #marked");
  const feed = marked?.closest(".feed");
  if (!feed) return;
  const { top, bottom } = feed.getBoundingClientRect();
  const toEnd = marked.closest("li").getBoundingClientRect().bottom + 12 - bottom;
  feed.scrollTop += Math.min(toEnd, marked.getBoundingClientRect().top - 12 - top);
};

// An unsent line is kept outside its window, because a form, a new message or a reload replaces the field.
const LINE = ".say [name=text]";
const nameDraft = (field) => `tour-${field.closest(".phone").id}`;
const restoreDrafts = (within) => {
  for (const field of all(LINE, within)) field.value = sessionStorage.getItem(nameDraft(field)) || field.value;
};
addEventListener("input", ({ target }) => target.matches(LINE) && sessionStorage.setItem(nameDraft(target), target.value));

// Replaces only the parts that have changed, so that the others stay as they are.
const draw = (page) => {
  const known = new Set(all(".feed li").map(({ id }) => id));
  find(".show").dataset.version = find(".show", page).dataset.version;
  for (const part of all("#steps, .show > *")) {
    const now = page.getElementById(part.id);
    if (describe(now) === describe(part)) continue;
    const typing = find(`${LINE}:focus`, part);
    const selection = typing && [typing.selectionStart, typing.selectionEnd];
    for (const message of all(".feed li", now)) message.classList.toggle("new", !known.has(message.id));
    part.replaceWith(now);
    restoreDrafts(now);
    if (typing) find(LINE, now)?.focus({ preventScroll: true });
    if (typing?.value) find(LINE, now)?.setSelectionRange(...selection);
    if (find("#marked", now)) reveal();
  }
};

// One request follows the other, so that an older answer never replaces a newer one.
let queue = Promise.resolve();
const load = (address, options) => {
  const answer = queue.then(async () => {
    const response = await fetch(address, options);
    if (response.status === 204) return;
    draw(new DOMParser().parseFromString(await response.text(), "text/html"));
  });
  queue = answer.catch(() => {});
  return answer;
};
const poll = async () => {
  do await load(`?seen=${find(".show").dataset.version}`);
  while (find(".show").dataset.version === "moving");
};

addEventListener("submit", async (event) => {
  const { target: form, submitter: button } = event;
  const address = button.getAttribute("formaction") ?? form.action;
  if (event.defaultPrevented || address.includes("/as/") || /\bweb\b/.test(button.value)) return; // these leave the tour
  event.preventDefault();
  const body = new URLSearchParams(new FormData(form, button));
  const field = find(LINE, form);
  const draft = field && nameDraft(field);
  if (field) {
    field.value = ""; // a second press has nothing to send
    sessionStorage.removeItem(draft);
    if (field.matches("input")) field.focus();
  } else if (!form.closest(".phone")) scrollTo(0, 0);
  if (field?.matches("textarea")) button.focus();
  find(".show").ariaBusy = "true";
  let isSent = false;
  try {
    await load(address, { method: "POST", body });
    isSent = true;
    await poll();
  } catch {
    if (draft && !isSent) sessionStorage.setItem(draft, `${body.get("text")} ${sessionStorage.getItem(draft) ?? ""}`.trim());
    return location.reload();
  }
  find(".show").ariaBusy = null;
  if (find(`${LINE}:focus`)) return; // the next space would press the marked button
  find("#marked")?.focus({ preventScroll: true });
  if (body.has("program")) find(".phone #marked")?.scrollIntoView({ block: "nearest" });
});

setInterval(() => document.hidden || poll().catch(() => {}), 1500);
restoreDrafts(document);
reveal();
