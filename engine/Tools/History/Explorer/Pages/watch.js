import { element, follow } from "/assets/explorer.js";

const place = document.querySelector("#run");
await follow(new URLSearchParams(location.search).get("run"), place)
  .catch(() => place.replaceChildren(element("h1", ["This run is over. ", element("a", "Results", { href: "/" })], { class: "verdict" })));
