import assert from "node:assert/strict";
import { after, test } from "node:test";
import { close, open } from "./browser.mjs";

after(close);

test("Two results are chosen from the filtered list and compared", async () => {
  const page = await open();
  await page.getByLabel("Compare one").waitFor();
  await page.getByLabel("Filter").fill("quick");
  assert.match(await page.locator("h1").textContent(), /^0 of /);
  await page.getByLabel("Filter").fill("");
  await page.getByLabel("Compare one").check();
  assert.ok(await page.getByRole("button", { name: "Compare" }).isDisabled());
  await page.getByLabel("Compare two").check();
  await page.getByRole("button", { name: "Compare" }).click();

  await page.getByRole("heading", { name: "one and two" }).waitFor();
  assert.ok(await page.locator("#charts canvas").count() > 2);
  assert.match(await page.getByRole("row", { name: /^Committed/ }).textContent(), /TPS/);
  assert.deepEqual(page.problems, []);
});

test("A key is changed and the scenario is simulated with live charts", async () => {
  const page = await open();
  await page.getByRole("link", { name: "simulate" }).click();
  await page.getByText("Scenario keys, and a single run").click();
  await page.getByLabel("duration", { exact: true }).fill("2s");
  await page.getByRole("button", { name: "Simulate" }).click();

  const report = page.getByRole("link", { name: "quickstart: open the report" });
  await report.waitFor();
  assert.equal(await page.locator("#run canvas").count(), 3);
  assert.deepEqual(page.problems, []);
});

test("A value that cannot be is explained where the run would start", async () => {
  const page = await open();
  await page.getByRole("link", { name: "simulate" }).click();
  await page.getByText("Scenario keys, and a single run").click();
  await page.getByLabel("duration", { exact: true }).fill("soon");
  await page.getByRole("button", { name: "Simulate" }).click();

  await page.getByRole("alert").getByText("duration").waitFor();
});
