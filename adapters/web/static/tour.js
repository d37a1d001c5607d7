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

// Replaces only the parts that have changed, so that the others stay as they are.
const draw = (page) => {
  const known = new Set(all(".feed li").map(({ id }) => id));
  find(".show").dataset.version = find(".show", page).dataset.version;
  for (const part of all("#steps, .show > *")) {
    const now = page.getElementById(part.id);
    if (describe(now) === describe(part)) continue;
    for (const input of all(".say input[name=text]", now)) input.value = find(".say input[name=text]", part)?.value ?? "";
    for (const message of all(".feed li", now)) message.classList.toggle("new", !known.has(message.id));
    part.replaceWith(now);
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
  if (form.matches(".say")) form.reset();
  else if (!form.closest(".phone")) scrollTo(0, 0);
  find(".show").ariaBusy = "true";
  try {
    await load(address, { method: "POST", body });
    await poll();
  } catch {
    return location.reload();
  }
  find(".show").ariaBusy = null;
  if (form.matches(".say:has(input[name=text])")) find(`#${body.get("program")} .say [name=text]`)?.focus();
  else find("#marked")?.focus({ preventScroll: true });
  if (body.has("program")) find(".phone #marked")?.scrollIntoView({ block: "nearest" });
});

setInterval(() => document.hidden || poll().catch(() => {}), 1500);
reveal();
