import { ask, element, milliseconds, short } from "/assets/explorer.js";

const [results, runs] = await Promise.all([ask("/api/results"), ask("/api/runs")]);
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

function verdict(result) {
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
    ? element("a", result.scenario, { href: `/files/${result.report.split("/").map(encodeURIComponent).join("/")}` }) : result.scenario;
  const detail = result.id === result.scenario ? [] : [element("div", result.id, { class: "muted" })];
  const labels = tagsOf(result).flatMap(tag => [" ", element("span", tag, { class: "tag" })]);
  const cause = result.cause && !result.partial ? [element("div", result.cause, { class: "muted cause wide" })] : [];
  return element("tr", [
    element("td", box), element("th", [name, ...labels, ...detail]),
    element("td", [verdict(result), ...cause], { class: verdict(result) === "holds" ? "muted" : "fail" }),
    element("td", short(result.offeredTps), { class: "num wide" }), element("td", short(result.committedTps), { class: "num" }),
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
