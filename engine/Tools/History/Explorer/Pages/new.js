// The form that asks what a scenario would sustain with a change, or simulates it once.
import { ask, element, encodePath, follow, post } from "/assets/explorer.js";
import { askQuestion, showAnswersOf } from "/assets/answers.js";
import { changedKeys, resetKeys } from "/assets/keys.js";

const [form, scenario, level, controls, errors] =
  ["#question", "#scenario", "#level", "#controls", "#errors"].map(id => document.querySelector(id));
const scenarios = await ask("/api/scenarios");

// Wraps an action, so that the page shows why it failed.
const reporting = action => async event => {
  event?.preventDefault();
  errors.replaceChildren();
  try {
    await action();
  } catch (problem) {
    errors.replaceChildren(...(problem.errors ?? [problem.message]).map(text => element("li", text)));
  }
};

function control({ word, hint, present, choices }) {
  const id = `word-${word}`, unchanged = present === null ? "unchanged" : `unchanged (${present})`;
  const shared = { id, name: word, "aria-describedby": `${id}-hint` };
  const options = [element("option", unchanged, { value: "" }), ...choices.map(choice => element("option", choice))];
  const field = choices.length > 0 ? element("select", options, shared)
    : element("input", null, { ...shared, placeholder: unchanged, autocomplete: "off", spellcheck: "false" });
  return element("div", [element("label", word, { for: id }), field, element("small", hint, { id: `${id}-hint` })]);
}

function question() {
  const fields = [...controls.querySelectorAll("[name]")];
  fields.forEach(field => field.classList.toggle("changed", field.value.trim() !== ""));
  const words = fields.filter(field => field.value.trim() !== "").map(field => `${field.name}=${field.value.trim()}`);
  return { scenario: scenario.value, whatIf: [...words, ...changedKeys()].join(","), serviceLevel: level.value.trim() || null };
}

async function choose() {
  const name = scenario.value;
  document.querySelector("#description").textContent = scenarios.find(s => s.name === name)?.description ?? "";
  history.replaceState(null, "", `?${new URLSearchParams({ scenario: name })}${location.hash}`);
  controls.replaceChildren();
  const [words, values] = await Promise.all([ask(`/api/controls/${encodePath(name)}`), ask(`/api/scenarios/${encodePath(name)}`)]);
  // The user may have chosen another scenario meanwhile.
  if (name !== scenario.value)
    return;
  controls.replaceChildren(...words.map(control));
  resetKeys(values);
  await showAnswersOf(name);
}

const askNow = reporting(() => askQuestion(question()));
scenario.append(...scenarios.map(s => element("option", s.name, { value: s.name })));
scenario.addEventListener("change", reporting(choose));
controls.addEventListener("change", askNow);
level.addEventListener("change", askNow);
form.addEventListener("submit", askNow);
document.querySelector("#undo").addEventListener("click", () => {
  [level, ...controls.querySelectorAll("[name]")].forEach(field => field.value = "");
  resetKeys();
  askNow();
});
document.querySelector("#single").addEventListener("submit", reporting(async () => {
  const run = await post("/api/runs", { scenario: scenario.value, changes: changedKeys() });
  await follow(run.id, document.querySelector("#run"));
}));

const wanted = new URLSearchParams(location.search).get("scenario") ?? "quickstart";
if (!scenarios.some(s => s.name === wanted))
  scenario.append(element("option", wanted, { value: wanted }));
scenario.value = wanted;
document.querySelector("#more").open ||= location.hash === "#more";
await reporting(choose)();
