// Shared by all pages: requests, numbers and charts.
const digits = new Intl.NumberFormat("en", { maximumSignificantDigits: 3 });

export const css = token => getComputedStyle(document.documentElement).getPropertyValue(token).trim();

// Writes numbers as the reports do: 60K, 1.2M.
export function short(value) {
  if (value == null || Number.isNaN(value))
    return "–";
  const size = Math.abs(value);
  const [scale, unit] = size >= 999.5e6 ? [1e9, "G"] : size >= 999.5e3 ? [1e6, "M"] : size >= 999.5 ? [1e3, "K"] : [1, ""];
  return digits.format(value / scale) + unit;
}

export const milliseconds = value => value == null ? "–" : value >= 1e3 ? `${digits.format(value / 1e3)} s` : `${digits.format(value)} ms`;

export async function ask(path, options) {
  const answer = await fetch(path, options);
  const content = answer.headers.get("content-type")?.includes("json") ? await answer.json() : await answer.text();
  if (!answer.ok)
    throw Object.assign(new Error(content?.error ?? `${path}: ${answer.status}`), { status: answer.status, errors: content?.errors });
  return content;
}

export const post = (path, content) =>
  ask(path, { method: "POST", headers: { "content-type": "application/json" }, body: JSON.stringify(content) });

export const encodePath = path => path.split("/").map(encodeURIComponent).join("/");

export function element(name, content, attributes = {}) {
  const created = document.createElement(name);
  for (const [key, value] of Object.entries(attributes))
    created.setAttribute(key, value);
  created.append(...[content ?? ""].flat());
  return created;
}

// Reads one of our CSV tables into columns of numbers; empty cells become null.
export function columns(csv) {
  const [head, ...rows] = csv.trim().split("\n").map(line => line.split(","));
  return Object.fromEntries(head.map((name, i) => [name, rows.map(row => row[i] === "" || row[i] === undefined ? null : Number(row[i]))]));
}

const colors = ["--b", "--a", "--c", "--pass", "--fail", "--base"];
export const colorOf = i => css(colors[i % colors.length]);

// Draws series over the seconds of a run. All charts of a page share one cursor. Marks are times with a text, such as faults.
export function chart(into, title, series, format, marks = []) {
  const box = element("div", element("h3", title), { class: "panel" });
  into.append(box);
  const size = () => ({ width: Math.max(240, box.clientWidth), height: 220 });
  const axis = { stroke: css("--ink-3"), grid: { stroke: css("--grid"), width: 1 }, ticks: { show: false }, font: "11px Inter, system-ui" };
  const plot = new uPlot({
    ...size(),
    cursor: { sync: { key: "seconds" } },
    scales: { x: { time: false }, y: { range: (_, low, high) => [Math.min(0, low ?? 0), Math.max(high ?? 1, 1e-9) * 1.05] } },
    axes: [{ ...axis, values: (_, ticks) => ticks.map(t => `${t} s`) }, { ...axis, size: 56, values: (_, ticks) => ticks.map(format) }],
    series: [{ label: "second", value: (_, second) => second ?? "–" }, ...series.map((name, i) => ({
      label: name, stroke: colorOf(i), width: 1.5, dash: i ? [[7, 4], [2, 3], [9, 3, 2, 3]][(i - 1) % 3] : undefined,
      value: (_, value) => value == null ? "–" : format(value),
    }))],
    hooks: { drawClear: [plot => drawMarks(plot, marks)] },
  }, [[], ...series.map(() => [])], box);
  new ResizeObserver(() => plot.setSize(size())).observe(box);
  return plot;
}

function drawMarks(plot, marks) {
  const { ctx, bbox } = plot;
  ctx.save();
  ctx.fillStyle = css("--fail");
  ctx.globalAlpha = 0.5;
  for (const { second } of marks)
    ctx.fillRect(plot.valToPos(second, "x", true), bbox.top, devicePixelRatio, bbox.height);
  ctx.restore();
}

const active = new Map();

// Shows a run while it goes on. It ends when the run is over, or when the same place shows another run.
export async function follow(id, into) {
  active.set(into, id);
  const state = element("h2", null, { role: "status" }), bar = element("progress", null, { max: 1, value: 0 });
  const cancel = element("button", "Cancel"), live = element("div", null, { class: "charts" }),
    faults = element("ul", null, { class: "lines" });
  cancel.addEventListener("click", () => ask(`/api/runs/${id}`, { method: "DELETE" }));
  into.replaceChildren(state, bar, cancel, live, faults);
  const marks = [], data = [[], [], [], [], [], []];
  const charts = [
    [chart(live, "Transactions per second", ["offered", "committed", "rejected"], short, marks), [0, 1, 2, 3]],
    [chart(live, "Finality p95", ["p95"], milliseconds, marks), [0, 4]],
    [chart(live, "Not final yet", ["in flight"], short, marks), [0, 5]],
  ];
  for (let from = 0; active.get(into) === id;) {
    const run = await ask(`/api/runs/${id}?from=${from}`).catch(problem => {
      if (problem.status !== 404 || from === 0)
        throw problem;
      return { state: "Over", seconds: [], next: from, share: 1 };
    });
    from = run.next;
    for (const second of run.seconds) {
      ["second", "offeredTps", "committedTps", "rejectedTps", "finalityP95Ms", "inFlight"].forEach((name, i) => data[i].push(second[name]));
      for (const { startMs, text } of second.faults) {
        marks.push({ second: startMs / 1e3 });
        if (marks.length <= 50)
          faults.append(element("li", `${(startMs / 1e3).toFixed(1)} s  ${text}`));
      }
    }
    for (const [plot, used] of charts)
      plot.setData(used.map(i => data[i]));
    bar.value = run.share;
    const isOver = !["Waiting", "Running"].includes(run.state);
    cancel.hidden = isOver || run.isLive;
    bar.hidden = isOver;
    if (run.state === "Done")
      state.replaceChildren(element("a", `${run.scenario}: open the report`,
        { href: `/files/${encodeURIComponent(run.result)}/report.html` }));
    else if (run.state === "Over")
      state.replaceChildren("The run is over. ", element("a", "Results", { href: "/" }));
    else
      state.textContent = `${run.scenario}: ${run.error ?? (run.isLive ? "live" : run.state.toLowerCase())}`;
    if (isOver)
      return;
    await new Promise(resolve => setTimeout(resolve, 250));
  }
}
