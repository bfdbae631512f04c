import { ask, element, encodePath, milliseconds, short } from "/assets/explorer.js";

const [listed, runs] = await Promise.all([ask("/api/results"), ask("/api/runs")]);
// A study has its planned and its highest sustained load in the columns of the offered and the committed load.
const results = listed.map(result => !result.study ? result : {
  ...result, offeredTps: result.study.plannedTps || null, committedTps: result.study.sustainedTps, finalityP95: result.study.finalityP95,
  cause: result.study.verdict,
});
const tags = new Map(Object.entries(await ask("/api/tags").catch(problem => {
  document.querySelector("#active").append(element("li", `Tags are not shown. ${problem.message}`, { class: "fail" }));
  return {};
})));
const tagsOf = result => tags.get(result.id) ?? [];
document.querySelector("#active").append(...runs.filter(run => ["Waiting", "Running"].includes(run.state)).map(run => element("li",
  element("a", `${run.scenario}: ${run.knees ? "capacity study" : run.isLive ? "runs live" : run.state.toLowerCase()}`,
    { href: `/watch?${new URLSearchParams({ run: run.id })}` }))));
const body = document.querySelector("#results tbody"), filter = document.querySelector("#filter"),
  compare = document.querySelector("#compare");
const chosen = new Set(), rowsMax = 500;
let [key, falling] = ["written", true];

const goodVerdicts = ["holds", "sustains its plan", "no planned load"];

function verdict(result) {
  if (result.study && !result.partial) {
    const { plannedTps, sustainedTps } = result.study;
    return sustainedTps === 0 ? "sustains no load" : plannedTps === 0 ? "no planned load"
      : sustainedTps >= plannedTps ? "sustains its plan" : "misses its plan";
  }
  if (result.kind !== "run")
    return result.partial ? "stopped early" : "";
  if (result.violations > 0)
    return "unsafe";
  if (result.failedThresholds > 0)
    return "fails";
  if (result.partial)
    return "stopped early";
  return result.shortfall ?? "holds";
}

function row(result) {
  const box = element("input", null, { type: "checkbox", "aria-label": `Compare ${result.id}` });
  box.checked = chosen.has(result.id);
  box.disabled = result.kind !== "run";
  box.addEventListener("change", () => {
    if (box.checked)
      chosen.add(result.id);
    else
      chosen.delete(result.id);
    compare.disabled = chosen.size < 2;
  });
  const name = result.report
    ? element("a", result.scenario, { href: `/files/${encodePath(result.report)}` }) : result.scenario;
  const question = result.study && result.scenarioFile ? [element("a", "Ask what if",
    { class: "ask", href: `/new?${new URLSearchParams({ scenario: result.scenarioFile })}` })] : [];
  const isOneOfSeveral = result.study && result.study.scenario !== result.scenario;
  const owner = isOneOfSeveral ? [element("div", result.study.scenario, { class: "muted" })] : [];
  const detail = result.id === result.scenario ? [] : [element("div", result.id, { class: "muted" })];
  const labels = tagsOf(result).flatMap(tag => [" ", element("span", tag, { class: "tag" })]);
  const cause = result.cause && !result.partial ? [element("div", result.cause, { class: "muted cause wide" })] : [];
  return element("tr", [
    element("td", box), element("th", [name, ...labels, ...detail, ...question]),
    element("td", [verdict(result), ...cause], { class: goodVerdicts.includes(verdict(result)) ? "muted" : "fail" }),
    element("td", short(result.offeredTps), { class: "num wide" }),
    element("td", [short(result.committedTps), ...owner], { class: "num" }),
    element("td", `${result.isFinalityAtLeast ? "≥ " : ""}${milliseconds(result.finalityP95)}`, { class: "num" }),
    element("td", result.mode ?? result.kind, { class: "wide" }), element("td", result.version, { class: "more" }),
    element("td", new Date(result.written).toLocaleString("en-GB", { dateStyle: "medium", timeStyle: "short" }), { class: "date wide" }),
  ]);
}

function show() {
  const words = filter.elements.text.value.toLowerCase().split(/\s+/).filter(Boolean);
  const value = result => key === "verdict" ? verdict(result) : result[key] ?? "";
  const found = results
    .filter(r => words.every(w => `${r.id} ${r.scenario} ${tagsOf(r).join(" ")} ${r.mode ?? r.kind} ${r.version} ${verdict(r)}`
      .toLowerCase().includes(w)))
    .sort((a, b) => (value(a) < value(b) ? -1 : value(a) > value(b) ? 1 : 0) * (falling ? -1 : 1));
  document.querySelector("#count").textContent = results.length === 0 ? "No results yet. Run a scenario, or simulate one here."
    : `${found.length === results.length ? "" : `${found.length} of `}${results.length} ${results.length === 1 ? "result" : "results"}`
      + (found.length > rowsMax ? `, ${rowsMax} shown` : "");
  body.replaceChildren(...found.slice(0, rowsMax).map(row));
  for (const head of document.querySelectorAll("th[data-key]"))
    head.dataset.key === key ? head.setAttribute("aria-sort", falling ? "descending" : "ascending") : head.removeAttribute("aria-sort");
}

document.querySelector("#results thead").addEventListener("click", event => {
  const clicked = event.target.closest("th")?.dataset.key;
  if (clicked) {
    [key, falling] = [clicked, clicked === key ? !falling : true];
    show();
  }
});
filter.addEventListener("input", show);
filter.addEventListener("submit", event => {
  event.preventDefault();
  if (chosen.size >= 2)
    location.href = `/compare?${new URLSearchParams([...chosen].map(id => ["run", id]))}`;
});
show();
