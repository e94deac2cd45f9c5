import { setTimeout as delay } from "node:timers/promises";
import { Tab, launch } from "../support/browser.js";
import { Cluster } from "../support/cluster.js";

const KEYS = 100_000;
const WRITES_PER_SECOND = 500;
const SECONDS = 10;
/** @type {Record<string, Record<string, string>>} */
const VIEWS = { registry: { key: "load/000001" }, ripple: { from: "all" }, raft: {} };

const browser = await launch();
const cluster = new Cluster();

/**
 * @param {Tab} tab
 * @param {string} what
 * @param {string} text ends the measurement when it is on screen
 * @param {() => Promise<unknown>} act
 */
async function measure(tab, what, text, act) {
  const began = performance.now();
  await act();
  await tab.page.waitForFunction((wanted) => document.body?.textContent?.includes(wanted), text, {
    polling: 20,
  });
  console.log(`${what}: ${Math.round(performance.now() - began)} ms`);
}

/** @returns {Promise<number>} the rate that was reached */
async function write() {
  const began = performance.now();
  let count = 0;
  await Promise.all(
    Array.from({ length: 50 }, async () => {
      while (performance.now() - began < SECONDS * 1000) {
        const n = count++;
        await delay(Math.max(0, began + (1000 * n) / WRITES_PER_SECOND - performance.now()));
        await cluster.put(`load/${String(n % 1000).padStart(6, "0")}`, String(n));
      }
    }),
  );
  return Math.round((1000 * count) / (performance.now() - began));
}

/**
 * Runs in the page.
 *
 * @param {number} seconds
 */
async function countFrames(seconds) {
  const gaps = [];
  for (const end = performance.now() + seconds * 1000; performance.now() < end;) {
    const before = performance.now();
    await new Promise(requestAnimationFrame);
    gaps.push(performance.now() - before);
  }
  return `${Math.round(gaps.length / seconds)} frames/s, longest ${Math.round(Math.max(...gaps))} ms, ${document.querySelectorAll("*").length} elements`;
}

try {
  await cluster.start();
  await cluster.fill("load/", KEYS);
  const tab = await Tab.open(browser, "about:blank");
  const { page } = tab;
  const folder = `load/${KEYS.toLocaleString("en")}`;
  await measure(tab, "first screen, with the console's start", folder, () =>
    page.goto(cluster.address),
  );
  await measure(tab, "first screen, again", folder, () => page.reload());
  await measure(tab, "opening the folder", "000099", () =>
    tab.visit("registry", { prefix: "load/" }),
  );
  await measure(tab, "search", "load/099999", () => page.getByRole("searchbox").fill("99999"));
  for (const [view, params] of Object.entries(VIEWS)) {
    await tab.visit(view, params);
    const [rate, frames] = await Promise.all([write(), page.evaluate(countFrames, SECONDS)]);
    console.log(`${view} at ${rate} writes/s: ${frames}`);
    if (view !== "raft")
      await measure(tab, `${view} shows the last write after`, `end-of-${view}`, () =>
        cluster.put(`end-of-${view}`, ""),
      );
  }
} finally {
  await browser.close();
  await cluster.stop();
}
