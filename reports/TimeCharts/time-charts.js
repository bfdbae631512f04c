// Draws the charts over time with uPlot. All panels of the page share one cursor and one zoom.
const charts = JSON.parse(document.getElementById("time-data").textContent);
const [UNMEASURED, FAULT, ELECTION] = [0, 1, 2], SHARE = 2;
const end = Math.max(...Object.values(charts).map(chart => chart.end));
const panels = [];
const color = token => getComputedStyle(document.documentElement).getPropertyValue(token).trim();
const digits = new Intl.NumberFormat("en", { maximumSignificantDigits: 3 });

// Writes numbers as the tables do: 60K, 35 ms, 97 %, 120 MB.
function short(value) {
  const size = Math.abs(value);
  const [scale, unit] = size >= 999.5e6 ? [1e9, "G"] : size >= 999.5e3 ? [1e6, "M"] : size >= 999.5 ? [1e3, "K"] : [1, ""];
  return digits.format(value / scale) + unit;
}
const units = [
  short,
  value => value >= 1e3 ? `${digits.format(value / 1e3)} s` : `${digits.format(value)} ms`,
  value => `${digits.format(value * 100)} %`,
  value => `${digits.format(value / 1e6)} MB`,
];

function drawBands(plot, marks) {
  const { ctx, bbox } = plot;
  for (const [kind, from, to] of marks.filter(mark => mark[0] <= FAULT)) {
    const left = Math.max(bbox.left, plot.valToPos(from, "x", true));
    const right = Math.min(bbox.left + bbox.width, Math.max(left + 2, plot.valToPos(to, "x", true)));
    ctx.fillStyle = color(kind === FAULT ? "--band" : "--panel");
    if (right > left)
      ctx.fillRect(left, bbox.top, right - left, bbox.height);
  }
}

// Draws a line at the start of each fault and election, with its number in the list of the page where there is room.
function drawMarks(plot, marks) {
  const { ctx, bbox } = plot, ratio = devicePixelRatio;
  ctx.font = `600 ${10 * ratio}px Inter, system-ui, sans-serif`;
  ctx.textBaseline = "bottom";
  ctx.textAlign = "left";
  let free = bbox.left;
  marks.filter(mark => mark[0] !== UNMEASURED).forEach(([kind, from], i) => {
    const x = plot.valToPos(from, "x", true);
    if (x < bbox.left - 1 || x > bbox.left + bbox.width)
      return;
    ctx.fillStyle = color(kind === FAULT ? "--fail" : "--ink-3");
    ctx.fillRect(x, bbox.top, ratio, bbox.height);
    if (x < free)
      return;
    ctx.fillText(i + 1, x, bbox.top - 2 * ratio);
    free = x + ctx.measureText(i + 1).width + 4 * ratio;
  });
}

function drawLimits(plot, limits) {
  const { ctx, bbox } = plot, ratio = devicePixelRatio;
  ctx.strokeStyle = ctx.fillStyle = color("--fail");
  ctx.font = `${11 * ratio}px Inter, system-ui, sans-serif`;
  ctx.textBaseline = "bottom";
  ctx.textAlign = "right";
  for (const [name, value] of limits) {
    const y = plot.valToPos(value, "y", true);
    if (y < bbox.top || y > bbox.top + bbox.height)
      continue;
    ctx.setLineDash([2 * ratio, 3 * ratio]);
    ctx.beginPath();
    ctx.moveTo(bbox.left, y);
    ctx.lineTo(bbox.left + bbox.width, y);
    ctx.stroke();
    ctx.setLineDash([]);
    ctx.fillText(`${name} limit`, bbox.left + bbox.width - 6 * ratio, y - 2 * ratio);
  }
}

function inPixels(draw) {
  return plot => { plot.ctx.save(); draw(plot); plot.ctx.restore(); };
}

// Shares always end at 100 %, so that panels can be compared.
function range(unit, max) {
  return unit === SHARE ? [0, 1] : [0, max > 0 ? max * 1.08 : 1];
}

class Panel {
  constructor(chart, data, mount) {
    Object.assign(this, { chart, data, log: data.log, shown: data.series.map(() => true) });
    const title = document.createElement("h3");
    title.textContent = data.title;
    this.legend = document.createElement("div");
    this.legend.className = "legend";
    this.values = data.series.map((series, i) => this.addSwitch(series.name, true, on => {
      this.shown[i] = on;
      this.plot.setSeries(i + 1, { show: on });
    }, series));
    this.addSwitch("log", this.log, on => { this.log = on; this.draw(); });
    this.mount = document.createElement("div");
    const box = document.createElement("div");
    box.className = "panel";
    box.append(title, this.legend, this.mount);
    if (data.note) {
      const note = document.createElement("p");
      note.className = "note";
      note.textContent = data.note;
      box.append(note);
    }
    mount.append(box);
    this.draw();
    new ResizeObserver(() => this.plot.setSize({ width: this.mount.clientWidth, height: this.plot.height })).observe(this.mount);
  }

  // A button that is on or off. That of a series shows its line and, below the cursor, its value.
  addSwitch(name, on, change, series) {
    const button = document.createElement("button"), value = document.createElement("span");
    button.type = "button";
    button.ariaPressed = String(on);
    if (series) {
      button.innerHTML = '<svg viewBox="0 0 18 4"><path d="M0 2h18" stroke-width="2"/></svg>';
      button.querySelector("path").style = `stroke: var(${series.color}); stroke-dasharray: ${series.dash.join(" ") || "none"}`;
    }
    button.append(name, value);
    button.addEventListener("click", () => {
      button.ariaPressed = String(button.ariaPressed !== "true");
      change(button.ariaPressed === "true");
    });
    this.legend.append(button);
    return value;
  }

  draw() {
    const { chart, data, mount } = this;
    const x = this.plot?.scales.x;
    this.plot?.destroy();
    const font = "11px Inter, system-ui, sans-serif", ticks = { show: false }, stroke = () => color("--ink-3");
    this.plot = new uPlot({
      width: mount.clientWidth, height: 150, padding: [14, 12, 0, 0], legend: { show: false },
      cursor: { y: false, drag: { x: true, y: false } },
      scales: {
        x: { time: false, range: (plot, min, max) => plot.status ? [min, max] : [x?.min ?? 0, x?.max ?? end] },
        y: this.log ? { distr: 3 } : { range: (plot, min, max) => range(data.unit, max) },
      },
      axes: [
        { font, ticks, stroke, size: 22, gap: 4, space: 56, grid: { show: false },
          values: (plot, at) => at.map(s => `${digits.format(s)} s`) },
        { font, ticks, stroke, size: 52, gap: 6, space: 24, grid: { stroke: () => color("--grid"), width: 1 },
          values: (plot, at) => at.map(value => value === null ? "" : units[data.unit](value)) },
      ],
      series: [{}, ...data.series.map((series, i) => ({
        dash: series.dash, width: 2, points: { show: false }, stroke: () => color(series.color), show: this.shown[i],
      }))],
      hooks: {
        drawClear: [inPixels(plot => drawBands(plot, chart.marks))],
        draw: [inPixels(plot => drawMarks(plot, chart.marks)), inPixels(plot => drawLimits(plot, data.limits))],
        setCursor: [plot => point(plot.cursor.left < 0 ? null : plot.posToVal(plot.cursor.left, "x"))],
        setSelect: [plot => plot.select.width > 0
          && zoom(plot.posToVal(plot.select.left, "x"), plot.posToVal(plot.select.left + plot.select.width, "x"))],
      },
    }, [chart.times, ...data.series.map(series => series.values)], mount);
    this.listen(this.plot.over);
  }

  // Moves the cursor without telling the other panels, and writes the values below it.
  point(time) {
    const left = time === null ? -10 : this.plot.valToPos(time, "x");
    this.plot.setCursor({ left, top: time === null ? -10 : 1 }, false);
    const index = time === null ? null : this.plot.valToIdx(time);
    this.data.series.forEach((series, i) => {
      const value = index === null ? null : series.values[index];
      this.values[i].textContent = value === null ? "" : ` ${units[this.data.unit](value)}`;
    });
  }

  // One finger moves the cursor, two fingers zoom; up and down still scrolls the page.
  listen(over) {
    const fingers = new Map();
    const timeAt = at => this.plot.posToVal(at - over.getBoundingClientRect().left, "x");
    over.addEventListener("dblclick", event => { event.stopImmediatePropagation(); zoom(0, end); }, true);
    over.addEventListener("pointerdown", event => {
      if (event.pointerType === "touch")
        fingers.set(event.pointerId, { x: event.clientX, time: timeAt(event.clientX) });
    });
    over.addEventListener("pointermove", event => {
      const finger = fingers.get(event.pointerId);
      if (!finger)
        return;
      finger.x = event.clientX;
      const [a, b] = fingers.values();
      if (!b)
        return point(timeAt(a.x));
      // Both fingers stay on the times that they touched first.
      const box = over.getBoundingClientRect(), perPixel = (b.time - a.time) / (b.x - a.x);
      const from = a.time - (a.x - box.left) * perPixel;
      if (perPixel > 0)
        zoom(from, from + box.width * perPixel);
    });
    for (const type of ["pointerup", "pointercancel"])
      over.addEventListener(type, event => fingers.delete(event.pointerId));
  }
}

let cursor = null, view = [0, end], busy = false;

function point(time) {
  if (busy)
    return;
  busy = true;
  cursor = time;
  panels.forEach(panel => panel.point(time));
  busy = false;
  const { marks } = Object.values(charts)[0];
  const leader = marks.findLast(([kind, from]) => kind === ELECTION && from <= time);
  const during = marks.filter(([kind, from, to]) => kind !== ELECTION && from <= time && time <= to);
  const text = [`${digits.format(time)} s`, ...[leader, ...during].filter(mark => mark).map(mark => mark[3])].join("  ·  ");
  for (const output of document.querySelectorAll(".over-time output"))
    output.textContent = time === null ? output.dataset.idle : text;
}

function zoom(from, to) {
  const length = Math.min(end, Math.max(to - from, end / 1000));
  const start = Math.min(end - length, Math.max(0, from));
  view = [start, start + length];
  for (const panel of panels) {
    panel.plot.setSelect({ left: 0, width: 0, top: 0, height: 0 }, false);
    panel.plot.setScale("x", { min: view[0], max: view[1] });
  }
}

const keys = {
  ArrowLeft: () => step(-1), ArrowRight: () => step(1), Escape: () => point(null), 0: () => zoom(0, end),
  "+": () => scale(0.5), "-": () => scale(2),
};

function step(by) {
  const times = Object.values(charts)[0].times;
  const at = cursor === null ? (by > 0 ? -1 : times.length) : times.reduce((best, time, i) =>
    Math.abs(time - cursor) < Math.abs(times[best] - cursor) ? i : best, 0);
  point(times[Math.min(times.length - 1, Math.max(0, at + by))]);
}

function scale(by) {
  const middle = cursor ?? (view[0] + view[1]) / 2, length = (view[1] - view[0]) * by;
  zoom(middle - length / 2, middle + length / 2);
}

for (const [id, chart] of Object.entries(charts)) {
  const figure = document.getElementById(id), mount = figure?.querySelector(".panels");
  if (!mount)
    continue;
  figure.querySelector("details").open = false;
  figure.querySelector(".tools").hidden = false;
  mount.tabIndex = 0;
  mount.addEventListener("keydown", event => {
    if (event.target !== mount || !(event.key in keys))
      return;
    event.preventDefault();
    keys[event.key]();
  });
  for (const button of figure.querySelectorAll(".tools button"))
    button.addEventListener("click", keys[button.value]);
  panels.push(...chart.panels.map(panel => new Panel(chart, panel, mount)));
}

// Canvases do not follow the style sheet by themselves. Paper always gets the light colours.
const redraw = () => panels.forEach(panel => panel.plot.redraw(false));
matchMedia("(prefers-color-scheme: dark)").addEventListener("change", redraw);
document.fonts.ready.then(redraw);
for (const [type, paper] of [["beforeprint", true], ["afterprint", false]])
  addEventListener(type, () => { document.documentElement.classList.toggle("paper", paper); redraw(); });
