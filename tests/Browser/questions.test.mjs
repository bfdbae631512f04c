import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { after, test } from "node:test";
import { close, open } from "./browser.mjs";

// What `capacity --what-if` wrote for the question that the first test asks.
const expected = JSON.parse(await readFile(process.env.ANSWER_FILE, "utf8")).cases[0];
after(close);

async function openStudy() {
  const page = await open();
  // Simulations take as long as the machine needs. The caller has a deadline for the whole script.
  page.setDefaultTimeout(0);
  await page.getByRole("link", { name: "Ask what if" }).click();
  await page.getByLabel("contract", { exact: true }).waitFor();
  return page;
}

const rowOf = (page, question) => page.locator("#answers tr", { has: page.getByText(question, { exact: true }) });
const ended = row => row.and(row.page().locator("[data-state=Done], [data-state=Failed]")).waitFor();

test("A finished study is listed with its verdict and its load", async () => {
  const page = await open();
  const row = page.getByRole("row", { name: /Ask what if/ });

  assert.match(await row.getByRole("cell").nth(1).textContent(), /^sustains its plan./);
  assert.match(await row.getByRole("cell").nth(3).textContent(), /^\d/);
});

test("Three controls that are changed with the keyboard give the figures of the command line", async () => {
  const page = await openStudy();
  await page.getByRole("status").evaluate(region => {
    window.announced = [];
    new MutationObserver(() => announced.push(region.textContent)).observe(region, { childList: true });
  });
  const tab = async times => {
    for (let i = 0; i < times; i++)
      await page.keyboard.press("Tab");
  };

  await page.getByLabel("store", { exact: true }).focus();
  await page.keyboard.press("End");
  await tab(5);
  await page.keyboard.type("3");
  await tab(2);
  await page.keyboard.type("1ms");
  await page.keyboard.press("Enter");

  const row = rowOf(page, expected.change);
  await ended(row);
  const [bound, load, , finality, memory] = await row.locator("data").evaluateAll(all => all.map(data => Number(data.value)));
  assert.deepEqual([load, finality, memory], [expected.tps, expected.judged.finalityP95, expected.judged.memoryPeak]);
  assert.equal(await row.locator("data").nth(1).textContent(), Number(expected.tps.toPrecision(2)).toLocaleString("en"));
  assert.equal(await row.getByRole("cell").last().locator("span").textContent(), expected.judged.limit);
  assert.ok(bound > load / 2 && bound < load * 2, `the bound is ${bound}`);
  const [calculated, simulated] = (await page.evaluate(() => announced)).slice(-2);
  assert.match(calculated, /^Calculated/);
  assert.match(simulated, /^Simulated/);
  assert.equal(await page.locator("#answers tbody tr").count(), 3);
  assert.equal(await page.locator("#drawn svg[role=img]:visible").count(), 4);
  assert.ok((await row.locator("pre").textContent()).includes(`--what-if ${expected.change} `));

  const again = page.waitForResponse(response => response.request().method() === "POST");
  await page.getByRole("button", { name: "Ask" }).click();
  assert.equal((await (await again).json()).answer.figures.tps, expected.tps, "a repeated question has its answer at once");
  assert.deepEqual(page.problems, []);
});

test("A question that fails shows its reason in its row, and what was typed stays text", async () => {
  const page = await openStudy();
  await page.getByLabel("accounts", { exact: true }).fill("<img src=x>");
  await page.keyboard.press("Enter");

  const row = rowOf(page, "accounts=<img src=x>");
  await ended(row);
  assert.match(await row.getByRole("cell").last().textContent(), /^Failed: .*workload\.accounts\.count/);
  assert.equal(await page.locator("main img").count(), 0);
  assert.deepEqual(page.problems, []);
});
