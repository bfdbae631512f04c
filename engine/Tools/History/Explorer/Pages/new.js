import { ask, element, follow } from "/assets/explorer.js";

const form = document.querySelector("#scenario"), keys = document.querySelector("#keys tbody"), errors = document.querySelector("#errors");
const [scenarios, schema] = await Promise.all([ask("/api/scenarios"), ask("/api/schema")]);
const changed = new Map();
let values = {};

// A key may have several forms, for example a name or the part itself.
const forms = node => node.$ref ? forms(schema.$defs[node.$ref.split("/").pop()])
  : [node, ...(node.anyOf ?? node.oneOf ?? []).flatMap(forms)];

// Finds the description and the fixed values of a key in the schema.
function describe(path) {
  let nodes = [schema], text = "";
  for (const part of path.split(/[.[]/)) {
    const inside = node => part.endsWith("]") ? node.items : node.properties?.[part] ?? node.additionalProperties;
    nodes = nodes.flatMap(forms).map(inside).filter(Boolean);
    text = nodes.find(n => n.description)?.description ?? text;
  }
  const values = nodes.flatMap(forms)
    .flatMap(n => n.enum ?? (n.const !== undefined ? [n.const] : n.type === "boolean" ? [true, false] : []));
  return { text, values: [...new Set(values)] };
}

function showChanges() {
  document.querySelector("#changes").textContent =
    changed.size === 0 ? "" : `Changed: ${[...changed].map(([k, v]) => `${k}=${v}`).join(", ")}`;
}

function row([path, value]) {
  const { text, values } = describe(path), list = `values-of-${path}`;
  const input = element("input", null, { "aria-label": path, spellcheck: "false", ...values.length ? { list } : {} });
  input.value = changed.get(path) ?? value;
  input.className = changed.has(path) ? "changed" : "";
  input.addEventListener("input", () => {
    input.value === value ? changed.delete(path) : changed.set(path, input.value);
    input.className = changed.has(path) ? "changed" : "";
    showChanges();
  });
  const suggestions = values.length ? [element("datalist", values.map(v => element("option", null, { value: v })), { id: list })] : [];
  const key = path.split(/(?=\.)/).flatMap(part => [element("wbr"), part]);
  const meaning = text.split("`").map((part, i) => i % 2 ? element("code", part) : part);
  return element("tr", [element("td", element("code", key)), element("td", [input, ...suggestions]), element("td", meaning)]);
}

function showKeys() {
  const words = form.elements.find.value.toLowerCase().split(/\s+/).filter(Boolean);
  // Without a search, the keys that people change most often.
  const common = ["workload.stages", "duration", "deployment.containers", "network.default", "batching.", "mempool."];
  const found = words.length ? Object.entries(values).filter(([path]) => words.every(w => path.toLowerCase().includes(w)))
    : common.flatMap(start => Object.entries(values).filter(([path]) => path.startsWith(start)));
  keys.replaceChildren(...found.slice(0, 150).map(row));
}

async function choose(name) {
  document.querySelector("#description").textContent = scenarios.find(s => s.name === name)?.description ?? "";
  values = await ask(`/api/scenarios/${name.split("/").map(encodeURIComponent).join("/")}`);
  changed.clear();
  showChanges();
  showKeys();
}

form.elements.scenario.append(...scenarios.map(s => element("option", s.name, { value: s.name })));
form.elements.scenario.addEventListener("change", event => choose(event.target.value));
form.elements.find.addEventListener("input", showKeys);
form.addEventListener("submit", async event => {
  event.preventDefault();
  errors.replaceChildren();
  try {
    const run = await ask("/api/runs", {
      method: "POST", headers: { "content-type": "application/json" },
      body: JSON.stringify({ scenario: form.elements.scenario.value, changes: [...changed].map(([k, v]) => `${k}=${v}`) }),
    });
    await follow(run.id, document.querySelector("#run"));
  } catch (problem) {
    errors.replaceChildren(...(problem.errors ?? [problem.message]).map(text => element("li", text)));
  }
});
const first = scenarios.find(s => s.name === "quickstart") ?? scenarios[0];
form.elements.scenario.value = first.name;
await choose(first.name);
