import assert from "node:assert/strict";
import { after, test } from "node:test";
import { close, drawn, open } from "./browser.mjs";

const page = await open();
after(close);

// Runs in the page. Returns a line for each text that touches another, leaves its chart or the page, or begins a line with a unit.
function faults() {
  const found = [];
  const describe = box => `"${box.text}" at ${Math.round(box.left)},${Math.round(box.top)}`;
  const touch = (a, b) => Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1
    && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1;
  const compare = (boxes, where) => boxes.forEach((a, i) => boxes.slice(i + 1).filter(b => touch(a, b))
    .forEach(b => found.push(`${where}: ${describe(a)} touches ${describe(b)}`)));
  const isShown = element => element.checkVisibility() && element.getClientRects().length > 0;

  if (document.documentElement.scrollWidth > innerWidth)
    found.push(`the page is ${document.documentElement.scrollWidth} wide, the window ${innerWidth}`);

  for (const svg of [...document.querySelectorAll("svg[role=img]")].filter(isShown)) {
    const name = svg.getAttribute("aria-label").slice(0, 40);
    const boxes = [...svg.querySelectorAll("text")].map(text => {
      // The height of a line is larger than that of its letters.
      const { left, right, top, bottom } = text.getBoundingClientRect(), spare = (bottom - top) * 0.15;
      return { text: text.textContent, left, right, top: top + spare, bottom: bottom - spare };
    });
    compare(boxes, name);
    boxes.filter(box => box.left < 0 || box.right > innerWidth).forEach(box => found.push(`${name}: ${describe(box)} leaves the page`));
  }

  for (const box of [...document.querySelectorAll(".scroll")].filter(isShown)) {
    if (box.scrollWidth > box.clientWidth + 1)
      found.push(`a table is ${box.scrollWidth} wide and has ${box.clientWidth}: ${box.textContent.trim().slice(0, 60)}`);
  }

  const canvases = [...document.querySelectorAll("canvas")].filter(isShown);
  for (const canvas of canvases) {
    const name = canvas.closest(".panel").querySelector("h3").textContent, boxes = canvasTexts.get(canvas) ?? [];
    if (boxes.length < 4)
      found.push(`${name}: has hardly any text`);
    compare(boxes, name);
    boxes.filter(box => box.left < 0 || box.right > canvas.width || box.top < 0 || box.bottom > canvas.height)
      .forEach(box => found.push(`${name}: ${describe(box)} leaves its chart`));
  }

  for (const element of [...document.querySelectorAll("h1, h2, h3, .beneath, dt, dd")].filter(isShown)) {
    if (element.scrollWidth > element.clientWidth + 1)
      found.push(`"${element.textContent}" is cut off`);
    const walker = document.createTreeWalker(element, NodeFilter.SHOW_TEXT), range = document.createRange();
    for (let node = walker.nextNode(); node; node = walker.nextNode()) {
      for (const unit of node.data.matchAll(/(?<=\d\s)(?:%|ms|s|min|MB|GB|TPS)(?![\w])/g)) {
        range.setStart(node, unit.index - 2);
        range.setEnd(node, unit.index + unit[0].length);
        const lines = new Set([...range.getClientRects()].map(line => Math.round(line.top)));
        if (lines.size > 1)
          found.push(`"${element.textContent}" breaks between a number and ${unit[0]}`);
      }
    }
  }
  return found;
}

for (const width of [1280, 800, 400]) {
  for (const colorScheme of ["light", "dark"]) {
    test(`No text touches another or is cut off at ${width} pixels, ${colorScheme}`, async () => {
      await page.emulateMedia({ colorScheme });
      await page.setViewportSize({ width, height: 800 });
      await drawn(page);
      if (process.env.PICTURES)
        await page.screenshot({ path: `${process.env.PICTURES}-${width}-${colorScheme}.png`, fullPage: true });
      assert.deepEqual([...page.problems, ...await page.evaluate(faults)], []);
    });
  }
}
