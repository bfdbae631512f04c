import assert from "node:assert/strict";
import { after, test } from "node:test";
import { close, drawn, open } from "./browser.mjs";

after(close);

// The part of the run that each panel shows, and the time of each cursor; scripts of the page declare both names.
const shown = page => page.evaluate(() =>
  panels.map(({ plot }) => [plot.scales.x.min, plot.scales.x.max].map(s => Math.round(s * 10) / 10).join("-")));
const cursors = page => page.evaluate(() => panels.map(({ plot }) => Math.round(plot.posToVal(plot.cursor.left, "x"))));
const all = values => { assert.equal(new Set(values).size, 1, values.join()); return values[0]; };
const firstChart = page => page.locator(".panel .u-over").first();

test("The pointer moves one cursor over all panels and reads the values out", async () => {
  const page = await open();
  const box = await firstChart(page).boundingBox();
  await page.mouse.move(box.x + box.width / 2, box.y + 40);

  const middle = await page.evaluate(() => Math.round(end / 2));
  assert.equal(all(await cursors(page)), middle);
  assert.match(await page.locator("#resources output").textContent(), /^\d+(\.\d+)? s/);
  assert.match(await page.locator(".legend button").first().textContent(), /^committed \d/);
});

test("Dragging zooms all panels, and a double click shows the whole run again", async () => {
  const page = await open();
  const whole = all(await shown(page));
  const box = await firstChart(page).boundingBox();
  await page.mouse.move(box.x + box.width / 4, box.y + 40);
  await page.mouse.down();
  await page.mouse.move(box.x + box.width / 2, box.y + 40, { steps: 4 });
  await page.mouse.up();

  const [from, to] = all(await shown(page)).split("-").map(Number);
  const end = await page.evaluate(() => end);
  assert.ok(Math.abs(from - end / 4) < end / 50 && Math.abs(to - end / 2) < end / 50, `${from} to ${to} of ${end}`);

  await firstChart(page).dblclick();
  assert.equal(all(await shown(page)), whole);
});

test("Keys move the cursor and zoom", async () => {
  const page = await open();
  const whole = all(await shown(page));
  await page.locator(".panels").first().focus();
  await page.keyboard.press("ArrowRight");
  const first = all(await cursors(page));
  for (let i = 0; i < 3; i++)
    await page.keyboard.press("ArrowRight");
  assert.ok(all(await cursors(page)) > first);

  await page.keyboard.press("+");
  assert.notEqual(all(await shown(page)), whole);
  await page.keyboard.press("0");
  assert.equal(all(await shown(page)), whole);
});

test("A series can be hidden, and the axis made logarithmic", async () => {
  const page = await open();
  const panel = page.locator(".panel").first();
  await panel.getByRole("button", { name: "offered" }).click();
  assert.equal(await panel.getByRole("button", { name: "offered" }).getAttribute("aria-pressed"), "false");
  assert.deepEqual(await page.evaluate(() => panels[0].plot.series.slice(1).map(s => s.show)), [true, true, false]);

  await panel.getByRole("button", { name: "log" }).click();
  assert.equal(await page.evaluate(() => panels[0].plot.scales.y.distr), 3);
  assert.deepEqual(await page.evaluate(() => panels[0].plot.series.slice(1).map(s => s.show)), [true, true, false]);
});

test("One finger moves the cursor, two fingers zoom", async () => {
  const page = await open({ width: 400, hasTouch: true });
  await firstChart(page).scrollIntoViewIfNeeded();
  const box = await firstChart(page).boundingBox();
  const touch = await page.context().newCDPSession(page);
  const fingers = (type, ...xs) => touch.send("Input.dispatchTouchEvent",
    { type, touchPoints: xs.map((x, id) => ({ x: box.x + box.width * x, y: box.y + 40, id })) })
    .then(() => drawn(page)); // The browser delivers moves with the next frame.
  await fingers("touchStart", 0.2);
  await fingers("touchMove", 0.5);
  await fingers("touchMove", 0.6);
  assert.ok(Math.abs(all(await cursors(page)) / await page.evaluate(() => end) - 0.6) < 0.1);
  await fingers("touchEnd");

  const whole = all(await shown(page));
  await fingers("touchStart", 0.4, 0.6);
  await fingers("touchMove", 0.3, 0.7);
  await fingers("touchMove", 0.2, 0.8);
  await fingers("touchEnd");
  assert.notEqual(all(await shown(page)), whole);
});

test("Without scripts, a table shows the same figures", async () => {
  const page = await open({ javaScriptEnabled: false });
  const table = page.locator("#transactions table");

  assert.ok(await table.isVisible());
  assert.ok(await table.locator("tbody tr").count() > 1);
  assert.match(await table.locator("tbody td").first().textContent(), /\d/);
  assert.ok(await page.locator("#resources table").isVisible());
  assert.ok(!await page.locator(".tools").first().isVisible());
});
