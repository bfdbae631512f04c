import { ask, chart, colorOf, columns, element, milliseconds, short } from "/assets/explorer.js";

const ids = new URLSearchParams(location.search).getAll("run").slice(0, 6);
const file = (id, name) => ask(`/files/${[...id.split("/"), name].map(encodeURIComponent).join("/")}`);
const runs = await Promise.all(ids.map(async id => ({
  id, summary: await file(id, "summary.json"), timeline: columns(await file(id, "timeline.csv")),
  resources: await file(id, "resources.csv").then(columns, () => null), // Older results have none.
})));

// The highest value of all containers in each second.
function fullest({ resources }, read) {
  const highest = new Map();
  resources?.second.forEach((second, i) => highest.set(second, Math.max(highest.get(second) ?? 0, read(resources, i))));
  return highest;
}
const accounts = ["mempool", "bodies", "log", "stateCache", "writeBuffer", "network", "runtime"];
const memory = (r, i) => accounts.reduce((sum, name) => sum + r[name][i], 0) / r.memoryLimit[i];
const percent = value => value == null ? "–" : `${short(value * 100)} %`;
const figures = [
  ["Offered", s => s.throughput.offeredTps, short, "TPS"],
  ["Committed", s => s.throughput.committedTps, short, "TPS"],
  ["Rejected", s => s.throughput.rejected, short, ""],
  ["Lost", s => s.throughput.lost, short, ""],
  ["Not final at the end", s => s.finality.notFinal, short, ""],
  ...["p50", "p95", "p99", "max"].map(p =>
    [`Finality ${p}`, s => s.finality[p], milliseconds, "", s => s.finality.isAtLeast?.includes(p)]),
  ["Fullest memory", s => Math.max(0, ...s.containers.map(c => c.memoryPeak / c.memoryLimit || 0)) || null, percent, ""],
];

function change(from, to, isShare) {
  if (from == null || to == null || from === to)
    return "";
  const sign = to > from ? "+" : "−";
  const difference = Math.abs(isShare ? to - from : to / from - 1) * 100;
  if (from === 0 && !isShare)
    return "from none";
  if (difference < 0.05)
    return "";
  if (isShare)
    return `${sign}${difference.toFixed(1)} points`;
  return to / from >= 2 ? `×${short(to / from)}` : `${sign}${difference.toFixed(1)} %`;
}

document.querySelector("#title").textContent = new Intl.ListFormat("en").format(runs.map(r => r.id));
document.querySelector("#beneath").textContent = new Set(runs.map(r => r.summary.scenario)).size === 1
  ? `Scenario ${runs[0].summary.scenario}. Changes are relative to the first run.`
  : "These are different scenarios. Changes are relative to the first run.";

const head = element("tr", [element("th", "Figure"), ...runs.flatMap((run, i) => {
  const swatch = element("span", null, { class: "swatch" });
  swatch.style.background = colorOf(i);
  const name = element("th", [swatch, run.id], { class: "num" });
  return i ? [name, element("th", "change", { class: "num change" })] : [name];
})]);
document.querySelector("#figures").append(element("thead", head), element("tbody", figures.map(([name, read, format, unit, atLeast]) =>
  element("tr", [element("th", name), ...runs.flatMap(({ summary }, i) => {
    const value = read(summary), bound = atLeast?.(summary) ? "≥ " : "";
    const cells = [element("td", `${bound}${format(value)} ${value == null ? "" : unit}`.trim(), { class: "num" })];
    const first = runs[0].summary;
    const moved = bound || atLeast?.(first) ? "unknown" : change(read(first), value, format === percent);
    return i ? [...cells, element("td", moved, { class: "num muted change" })] : cells;
  })]))));

const charts = document.querySelector("#charts");
const figure = column => ({ timeline }) => new Map(timeline.second.map((second, i) => [second, timeline[column][i]]));
for (const [title, read, format] of [
  ["Committed, TPS", figure("committedTps"), short], ["Finality p95", figure("finalityP95Ms"), milliseconds],
  ["Rejected, TPS", figure("rejectedTps"), short], ["Not final yet", figure("inFlight"), short],
  ["Busiest CPU", run => fullest(run, (r, i) => r.cpu[i]), percent], ["Busiest disk", run => fullest(run, (r, i) => r.disk[i]), percent],
  ["Fullest memory", run => fullest(run, memory), percent],
]) {
  const lines = runs.map(read);
  if (lines.every(line => [...line.values()].every(value => !value)))
    continue;
  const seconds = [...new Set(lines.flatMap(line => [...line.keys()]))].sort((a, b) => a - b);
  chart(charts, title, runs.map(run => run.id), format)
    .setData([seconds, ...lines.map(line => seconds.map(second => line.get(second) ?? null))]);
}
