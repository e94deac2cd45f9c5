import assert from "node:assert/strict";
import { scenariosIn } from "./support/scenario.js";

/** @param {import("./support/workshop.js").Workshop} workshop */
export function lessons(workshop) {
  const { cluster, tab, page } = workshop;
  const scenario = scenariosIn(tab);

  scenario("A lesson's check says why it doesn't hold, until the step is done", async () => {
    await tab.visit("lessons");
    await tab.click("main nav a", /^1\D/);
    const selector = '.block:has-text("etcdctl put foo again")';
    const block = await tab.see(selector);
    await cluster.put("foo", "<b>wrong</b>");
    await tab.press("Check this step", block);
    await tab.see(".check", /Not yet.*<b>wrong<\/b>/);
    await cluster.shell(await tab.copy(`${selector} .command:has-text("put foo again") button`));
    await tab.press("Check this step", block);
    await tab.see(".check", /Done$/);
    await tab.click(".top a", "Registry");
    // Without this wait, the lesson may be back before the page has noticed that it was left.
    await tab.seeNo(".lesson");
    await tab.click(".top a", "Lessons");
    await tab.see(".check", "Passed earlier");
    assert.ok(await page.locator(".scroll:has(.lesson)").evaluate((pane) => pane.scrollTop > 0));
  });

  scenario("A pass stays, but belongs to its cluster", async (openGuest) => {
    const selector = '.block:has-text("etcdctl put foo again")';
    await cluster.put("foo", "undone");
    await tab.press("Check this step", await tab.see(selector));
    await page.waitForFunction(() => !document.body.textContent?.includes("Looking at the"));
    await page.reload();
    await tab.see(`${selector} .check`, "Passed earlier");

    const guest = await openGuest(
      workshop.browser,
      `${cluster.address}#/lessons?id=01-first-keys`,
      {
        storageState: await page.context().storageState(),
      },
    );
    await guest.see(".check", "Passed earlier");
    const state = { status: "ok", cluster: "new", faults: [] };
    await guest.page.route("**/api/events*", (route) =>
      route.fulfill({
        contentType: "text/event-stream",
        body: `event: state\ndata: ${JSON.stringify(state)}\n\n`,
      }),
    );
    await guest.page.reload();
    assert.equal(await (await guest.see(`${selector} .check`)).innerText(), "Check this step");
  });

  scenario("A link leads to its section, and an error can be read to its end", async () => {
    await tab.visit("lessons", { id: "10-reading-registry" });
    const error = await tab.see(".terminal pre", "was deleted at revision");
    assert.ok(await error.evaluate((pre) => pre.scrollWidth <= pre.clientWidth));
    await tab.click(".lesson a", /^challenges$/);
    await tab.see(".lesson h1", "Labs");
    const box = await (await tab.see(".lesson h2", "Challenges")).boundingBox();
    assert.ok(box && box.y < 720);
  });

  scenario("Every lesson opens in both languages", async () => {
    for (const [lang, goal] of Object.entries({ "zh-TW": "目標", en: "Goal" })) {
      await tab.visit("lessons", { lang });
      await tab.see(".lesson table");
      const count = (await page.locator("main nav a").count()) - 1;
      assert.ok(count >= 13);
      for (let number = 1; number <= count; number++) {
        await tab.click(".lesson > .button");
        await tab.see(".lesson", new RegExp(`^${number}\\. \\D.*${goal}`));
      }
    }
  });
}
