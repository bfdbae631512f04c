// The questions about one scenario: a row for each, and the report's charts for one of them.
import { ask, element, post } from "/assets/explorer.js";

const [answers, drawn, said, cancel] = ["#answers", "#drawn", "#said", "#cancel"].map(id => document.querySelector(id));
const columns = [...answers.querySelectorAll("thead th")].map(head => head.textContent);
const roundedUp = new Intl.NumberFormat("en", { maximumSignificantDigits: 2, roundingMode: "ceil" });

// The rows by the numbers of their questions. A row is replaced only when its state changes, so that it keeps the focus.
const rows = new Map();
let scenario, sent = Promise.resolve(), followed;

const isOpen = question => ["Waiting", "Running"].includes(question.state);
const nameOf = ({ request }) => (request.whatIf || "no change") + (request.serviceLevel ? ` (${request.serviceLevel})` : "");
const isSame = (a, b) => ["scenario", "whatIf", "serviceLevel"].every(key => a[key] === b[key]);
const boundOf = ({ boundTps }) => boundTps === null ? "–" : boundTps === 0 ? "does not fit" : roundedUp.format(boundTps);
const figure = (text, value) => text === undefined ? "" : element("data", text, { value: value ?? "" });
const plain = text => text.replaceAll("`", "");

function causeOf({ state, error, answer }) {
  if (state === "Failed")
    return element("span", `Failed: ${plain(error)}`, { class: "fail" });
  if (state !== "Done")
    return element("span", state === "Cancelled" ? "Cancelled" : "Simulating …", { class: "muted" });
  const { judged, remark, warnings } = answer.figures;
  const limit = judged?.limit ? [element("span", judged.limit)] : [];
  return [...limit, ...[remark, ...warnings].filter(Boolean).map(text => element("div", plain(text), { class: "fail" }))];
}

function extrasOf(question) {
  if (question.command === null)
    return [];
  const name = nameOf(question), charts = element("button", "Charts", { "aria-label": `Charts of ${name}` });
  charts.addEventListener("click", () => {
    draw(question);
    drawn.scrollIntoView({ block: "nearest" });
  });
  const file = element("a", "Scenario file", {
    href: `/api/questions/${question.id}/scenario.yaml`, download: `what-if-${question.id}.yaml`, "aria-label": `Scenario file of ${name}`,
  });
  const command = element("details",
    [element("summary", "Command", { "aria-label": `Command of ${name}` }), element("pre", question.command, { class: "command" })]);
  return [element("div", [...question.answer?.charts.length ? [charts] : [], file, command], { class: "extras" })];
}

function rowOf(question) {
  const { load, bestLoad, finality, memory, figures } = question.answer ?? {};
  const numbers = [
    figure(boundOf(question), question.boundTps), figure(load, figures?.tps), figure(bestLoad, figures?.bestSettingsTps),
    figure(finality, figures?.judged?.finalityP95), figure(memory, figures?.judged?.memoryPeak),
  ];
  return element("tr", [
    element("th", [element("code", nameOf(question)), ...extrasOf(question)], { scope: "row" }),
    ...numbers.map((number, i) => element("td", number, { class: "num", "data-name": columns[i + 1] })),
    element("td", causeOf(question), { "data-name": columns.at(-1) }),
  ], { "data-state": question.state });
}

function draw(question) {
  const charts = question?.answer?.charts ?? [];
  drawn.hidden = charts.length === 0;
  drawn.querySelector("h2").textContent = drawn.hidden ? "" : `Charts of ${nameOf(question)}`;
  drawn.querySelector(".drawings").replaceChildren(...charts.map(({ title, subtitle, svg }) => {
    const figure = element("figure", element("h3", [title, element("small", subtitle)]));
    // The report's writer has escaped all text in the drawing.
    figure.insertAdjacentHTML("beforeend", svg);
    return figure;
  }));
}

function sentenceOf(question) {
  if (question.state === "Done")
    return `Simulated. ${plain(question.answer.sentence)}`;
  if (!isOpen(question))
    return `${nameOf(question)}: ${question.state === "Failed" ? `failed: ${plain(question.error)}` : "cancelled."}`;
  const bound = question.boundTps === null ? "no formula limits the load"
    : question.boundTps === 0 ? "the scenario does not fit its memory" : `at most ${boundOf(question)} TPS`;
  return `Calculated, not yet simulated. ${nameOf(question)}: ${bound}.`;
}

function show(question) {
  const known = rows.get(question.id);
  if (question.request.scenario !== scenario || (known && (!isOpen(known.question) || isOpen(question))))
    return;
  for (const [id, other] of rows) {
    if (isSame(other.question.request, question.request)) {
      other.row.remove();
      rows.delete(id);
    }
  }
  const row = rowOf(question), older = Math.max(...[...rows.keys()].filter(id => id < question.id));
  answers.querySelector("tbody").insertBefore(row, rows.get(older)?.row ?? null);
  answers.hidden = false;
  rows.set(question.id, { question, row });
  if (question.id !== Math.max(...rows.keys()))
    return;
  said.textContent = sentenceOf(question);
  // A button that is really disabled would lose the focus.
  cancel.ariaDisabled = !isOpen(question);
  if (question.state === "Done")
    draw(question);
}

const openQuestions = () => [...rows.values()].map(({ question }) => question).filter(isOpen);

async function poll() {
  for (let open = openQuestions(); open.length > 0; open = openQuestions()) {
    const found = await ask(`/api/questions?after=${Math.min(...open.map(question => question.id)) - 1}`);
    found.forEach(show);
    // The server forgets a question that was cancelled and then asked again.
    open.filter(question => !found.some(({ id }) => id === question.id) && rows.has(question.id))
      .forEach(question => show({ ...question, state: "Cancelled" }));
    if (openQuestions().length > 0)
      await new Promise(resolve => setTimeout(resolve, 250));
  }
}

const follow = () => followed ??= poll().finally(() => followed = undefined);

// Shows the questions that the server remembers about a scenario, and follows the one that is open.
export async function showAnswersOf(name) {
  scenario = name;
  rows.clear();
  answers.querySelector("tbody").replaceChildren();
  [answers.hidden, cancel.ariaDisabled, said.textContent] = [true, true, ""];
  draw(null);
  (await ask("/api/questions")).forEach(show);
  await follow();
}

// Asks a question and follows it. Questions are sent one after another, so that the last change is also the last that the server sees.
export async function askQuestion(request) {
  const send = async () => {
    // The Enter key both changes a field and submits the form.
    if (!openQuestions().some(question => isSame(question.request, request)))
      show(await post("/api/questions", request));
  };
  await (sent = sent.then(send, send));
  await follow();
}

cancel.addEventListener("click", () => openQuestions().forEach(({ id }) => fetch(`/api/questions/${id}`, { method: "DELETE" })));
