import { ask, element, follow, short } from "/assets/explorer.js";

const place = document.querySelector("#run");
const id = new URLSearchParams(location.search).get("run");

const figure = tps => tps === 0 ? "no knee" : short(tps);
const row = knee => element("tr",
  [element("th", knee.scenario), element("td", figure(knee.tps), { class: "num" }), element("td", knee.basis ?? "", { class: "muted" })]);

// Shows the early knees of a capacity study. They stay on the page when it is over.
async function followStudy(study) {
  const state = element("h2", `${study.scenario}: capacity study`, { role: "status" }), bar = element("progress", null, { max: 1 });
  const head = element("tr", [element("th", "Scenario"), element("th", "Knee, TPS", { class: "num" }), element("th", "Basis")]);
  const knees = element("tbody");
  place.replaceChildren(state, bar, element("table", [element("thead", head), knees], { id: "knees" }),
    element("p", "These are estimates without intervals. The report has the final figures.", { class: "note" }));
  while (study) {
    bar.value = study.share;
    knees.replaceChildren(...study.knees.map(row));
    await new Promise(resolve => setTimeout(resolve, 250));
    study = await ask(`/api/runs/${id}`).catch(problem => {
      if (problem.status !== 404)
        throw problem;
      return null;
    });
  }
  bar.hidden = true;
  state.replaceChildren("The study is over. ", element("a", "Results", { href: "/" }));
}

await ask(`/api/runs/${id}`).then(run => run.knees ? followStudy(run) : follow(id, place))
  .catch(() => place.replaceChildren(element("h1", ["This run is over. ", element("a", "Results", { href: "/" })], { class: "verdict" })));
