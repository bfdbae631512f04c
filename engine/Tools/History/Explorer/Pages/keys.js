// The table of a scenario's keys, in which each value can be changed.
import { ask, element } from "/assets/explorer.js";

const find = document.querySelector("#single").elements.find, keys = document.querySelector("#keys tbody");
const schema = await ask("/api/schema");
const changed = new Map();
let values = {};

export const changedKeys = () => [...changed].map(([path, value]) => `${path}=${value}`);

// Shows the values of a scenario, and forgets all changes.
export function resetKeys(ofScenario = values) {
  values = ofScenario;
  changed.clear();
  showChanges();
  showKeys();
}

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
  document.querySelector("#changes").textContent = changed.size === 0 ? "" : `Changed: ${changedKeys().join(", ")}`;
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
  const words = find.value.toLowerCase().split(/\s+/).filter(Boolean);
  // Without a search, the keys that people change most often.
  const common = ["workload.stages", "duration", "deployment.containers", "network.default", "batching.", "mempool."];
  const found = words.length ? Object.entries(values).filter(([path]) => words.every(w => path.toLowerCase().includes(w)))
    : common.flatMap(start => Object.entries(values).filter(([path]) => path.startsWith(start)));
  keys.replaceChildren(...found.slice(0, 150).map(row));
}

find.addEventListener("input", showKeys);
