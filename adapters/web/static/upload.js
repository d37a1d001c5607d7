// Shows the progress of an upload, and leaves out files that would be refused. The form also works without it.
"use strict";

{
  const form = document.querySelector("#upload");
  const { largest, head, checking, interrupted, refused } = form.dataset;
  const input = form.querySelector("#file");
  const button = form.querySelector("button");
  const sending = form.querySelector("#sending");
  const failure = document.querySelector("#failure");
  const percent = new Intl.NumberFormat(document.documentElement.lang, { style: "percent" });
  let request;

  const setSending = (isSending) => {
    sending.hidden = !isSending;
    button.parentElement.hidden = isSending;
    input.disabled = isSending;
    (isSending ? sending.querySelector("button") : button).focus();
  };

  const showProgress = (share) => {
    sending.querySelector("progress").value = share;
    sending.querySelector("span").textContent = share < 1 ? percent.format(Math.floor(share * 100) / 100) : checking;
  };

  const fail = (...parts) => {
    setSending(false);
    failure.replaceChildren(...parts);
    failure.hidden = !parts.length;
  };

  // An error page of a proxy has neither of these parts.
  const explain = (html) => {
    const page = new DOMParser().parseFromString(html, "text/html");
    return (page.querySelector("#failure") ?? page.querySelector("main h1"))?.childNodes ?? [refused];
  };

  // Calls `proceed` if the server answers with JSON. A redirect leads to the page with the answer.
  const send = (address, parts, { proceed, onprogress }) => {
    const data = new FormData();
    data.append("token", form.elements.token.value);
    for (const part of parts) data.append(...part);
    request = new XMLHttpRequest();
    request.upload.onprogress = onprogress;
    request.onerror = () => fail(interrupted);
    request.onabort = () => fail();
    request.onload = () => {
      if (request.status !== 200) return fail(...explain(request.response));
      if (request.getResponseHeader("content-type") === "application/json") return proceed(JSON.parse(request.response));
      setSending(false);
      location.assign(request.responseURL);
    };
    request.open("POST", address);
    request.setRequestHeader("accept", "text/html");
    request.send(data);
  };

  // Browsers only read an answer after they have sent everything, so the server first checks the beginnings.
  // Of a file with a problem, it then only gets the name.
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    const files = [...input.files].filter(({ size }) => size <= largest);
    const tooLarge = [...input.files].filter(({ size }) => size > largest).map(({ name }) => ["too-large", name]);
    const beginnings = files.map((file) => ["file", file.slice(0, head), file.name]);
    const size = files.reduce((sum, file) => sum + file.size, 0);
    const upload = (problems) => {
      const parts = files.map((file, at) => (problems[at] ? [problems[at], file.name] : ["file", file]));
      send(form.action, [...parts, ...tooLarge], { onprogress: ({ loaded, total }) => showProgress(loaded / total) });
    };
    failure.hidden = true;
    setSending(true);
    showProgress(0);
    send(`${form.action}?size=${size}`, beginnings, { proceed: upload });
  });

  sending.querySelector("button").addEventListener("click", () => request.abort());
  addEventListener("beforeunload", (event) => {
    if (!sending.hidden) event.preventDefault();
  });
}
