// Saves the notes on the chair's desk while people type. The browser keeps a copy until the server has them.
"use strict";

(() => {
  const PAUSE = 1500; // milliseconds between a change and its saving
  const RETRY = 5000;
  const PATIENCE = 10000;
  const find = (id) => document.getElementById(id);
  const kept = find("kept");
  const desk = find("desk");
  const area = find("notes");
  const prefix = `plenary-notes ${kept.dataset.writer} `;
  const makeId = () => [...crypto.getRandomValues(new Uint8Array(8))].map((n) => (n + 256).toString(16).slice(1)).join("");

  // A draft is {item, base, text, sent}. The server merges the change from `base` to `text` into its notes.
  // `sent` is a text that it may or may not have got; it is sent again before any newer one.
  const isSaved = (draft) => draft.text === draft.base && draft.sent === undefined;

  const keep = (key, draft) => {
    try {
      if (isSaved(draft)) localStorage.removeItem(key);
      else localStorage.setItem(key, JSON.stringify(draft));
    } catch {} // without storage, the page still warns before it is left
  };

  const listKept = () => {
    try {
      const keys = Object.keys(localStorage).filter((key) => key.startsWith(prefix));
      return keys.map((key) => [key, JSON.parse(localStorage.getItem(key))]);
    } catch {
      return [];
    }
  };

  const post = ({ item, base, sent }) => {
    const token = document.querySelector("input[name=token]").value;
    const body = new URLSearchParams({ script: "", token, once: makeId(), item, base, notes: sent });
    return fetch(kept.dataset.to, { method: "POST", body, signal: AbortSignal.timeout(PATIENCE) });
  };

  // After a new sign-in, the forms of this page need the new token.
  const renewToken = async () => {
    const page = new DOMParser().parseFromString(await (await fetch(location)).text(), "text/html");
    const { value } = page.querySelector("input[name=token]");
    for (const token of document.querySelectorAll("input[name=token]")) token.value = value;
  };

  // Returns the server's answer and its status, which is 0 without a connection.
  const send = async (key, draft) => {
    try {
      for (;;) {
        const isRepeated = draft.sent !== undefined;
        draft.sent ??= draft.text;
        keep(key, draft);
        let response = await post(draft);
        if (response.status === 403) response = await renewToken().then(() => post(draft));
        const answer = { ...(await response.json()), status: response.status };
        if (response.ok) draft.base = draft.sent;
        if (response.ok || response.status === 422) delete draft.sent;
        keep(key, draft);
        if (!isRepeated || draft.sent !== undefined || isSaved(draft)) return answer;
      }
    } catch {
      return { status: 0 };
    }
  };

  // Notes from an earlier visit, for another item. They stay in sight until they are saved.
  const rescue = async (key, draft) => {
    const card = kept.firstElementChild.content.firstElementChild.cloneNode(true);
    const [reason, text, discard] = [".notice", "textarea", "button"].map((part) => card.querySelector(part));
    let isDiscarded = false;
    text.value = draft.text;
    text.oninput = () => keep(key, Object.assign(draft, { text: text.value }));
    discard.onclick = () => {
      isDiscarded = true;
      localStorage.removeItem(key);
      card.remove();
    };
    while (!isDiscarded) {
      const answer = await send(key, draft);
      if (isSaved(draft) || isDiscarded) break;
      reason.textContent = answer.reason ?? "";
      reason.hidden = !answer.reason;
      if (!card.isConnected) kept.append(card);
      kept.hidden = false;
      await new Promise((resolve) => setTimeout(resolve, RETRY));
    }
    card.remove();
  };

  const copies = listKept();
  const item = area && desk.elements.namedItem("item").value;
  const resumed = copies.find(([, draft]) => draft.item === item);
  for (const copy of copies) if (copy !== resumed) rescue(...copy);

  // The news of the reader's own press can arrive before its answer, and must not cancel that.
  let isLeaving = false;
  addEventListener("submit", (event) => (isLeaving ||= !event.defaultPrevented));
  addEventListener("pageshow", () => (isLeaving = false));

  const stored = find("stored");
  if (!area) {
    if (stored) new MutationObserver(() => isLeaving || location.reload()).observe(stored, { childList: true });
    return;
  }

  const base = desk.elements.namedItem("base");
  const [saved, refused, others] = ["saved", "refused", "others"].map(find);
  const key = prefix + makeId();
  const draft = resumed?.[1] ?? { item, base: base.value, text: area.value };
  let timer, saving = Promise.resolve();

  const show = (answer) => {
    const isDone = answer.status === 200;
    refused.hidden = isDone;
    refused.firstElementChild.textContent = answer.reason ?? refused.dataset.offline;
    refused.lastElementChild.hidden = answer.status !== 401;
    if (!isSaved(draft) || !isDone) return;
    saved.textContent = answer.saved;
    // The text does not change under somebody's fingers.
    const adopts = document.activeElement !== area && answer.others.length > 0;
    if (adopts) area.value = base.value = draft.base = draft.text = answer.text;
    others.hidden = adopts || !answer.others.length;
    others.lastElementChild.innerText = answer.others.join("\n");
  };

  const saveLater = (wait) => {
    timer ??= setTimeout(save, wait);
  };

  const save = () => {
    clearTimeout(timer);
    timer = undefined;
    saving = saving.then(async () => {
      const answer = await send(key, draft);
      base.value = draft.base;
      show(answer);
      if (!isSaved(draft) && answer.status !== 422) saveLater(answer.status === 200 ? PAUSE : RETRY);
    });
    return saving;
  };

  const noteChange = () => {
    draft.text = area.value;
    keep(key, draft);
    saved.textContent = saved.dataset.unsaved;
    saveLater(PAUSE);
  };

  area.addEventListener("input", noteChange);
  if (resumed) {
    area.value = draft.text;
    keep(key, draft);
    localStorage.removeItem(resumed[0]);
  }
  if (!isSaved(draft)) noteChange();
  addEventListener("online", () => isSaved(draft) || save());
  addEventListener("beforeunload", (event) => isSaved(draft) || event.preventDefault());

  // A button waits until the notes are saved. If they are not, the page stays and says why.
  desk.addEventListener("submit", async (event) => {
    if (isSaved(draft)) return;
    event.preventDefault();
    event.stopPropagation(); // page.js would take the second try for a double press
    const { name, value } = event.submitter;
    await save();
    if (!isSaved(draft)) return refused.scrollIntoView({ block: "nearest" });
    // A live update may have replaced the pressed button in the meantime.
    const button = Object.assign(document.createElement("button"), { name, value, hidden: true });
    desk.append(button);
    button.click();
  });

  // page.js keeps this part up to date: the current item, and a digest of its notes.
  new MutationObserver(() => {
    if (isLeaving) return;
    const hasMoved = stored.textContent.split(" ")[0] !== item;
    find("moved").hidden = !hasMoved;
    if (hasMoved && isSaved(draft) && document.activeElement !== area) location.replace(location.pathname);
    else if (isSaved(draft)) save();
  }).observe(stored, { childList: true });
})();
