import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { scenariosIn } from "./support/scenario.js";

/** @param {import("./support/workshop.js").Workshop} workshop */
export function shell(workshop) {
  const { browser, cluster, tab, page } = workshop;
  const scenario = scenariosIn(tab);

  scenario(
    "A copied address shows the same to another browser, in its language",
    async (openGuest) => {
      const rev = String(await cluster.put("shared", "then"));
      await cluster.put("shared", "now");
      await tab.visit("registry", { key: "shared", rev });
      await tab.see(".code", "then");
      const { search, hash } = new URL(await tab.copy('[title="Copy this view\'s address"]'));
      assert.equal(search, "");
      const other = await openGuest(browser, cluster.address + hash, { locale: "zh-TW" });
      await other.see(".code", "then");
      await other.see("button", "回到現在");
    },
  );

  scenario(
    "A page that loses a module reloads once, and then says what to do",
    async (openGuest) => {
      const guest = await openGuest(browser, "about:blank");
      let losses = 2;
      await guest.page.route("**/shell/app.js", (route) =>
        losses-- > 0 ? route.abort() : route.continue(),
      );
      await Promise.all([
        guest.page.waitForEvent("requestfailed", () => losses === 0),
        guest.page.goto(cluster.address, { waitUntil: "commit" }),
      ]);
      await guest.see("body", "Please reload");
      await guest.page.reload();
      await guest.see(".status", "Live");
    },
  );

  scenario("Language and theme are kept", async () => {
    const background = () => page.evaluate(() => getComputedStyle(document.body).backgroundColor);
    const light = await background();
    await tab.press("Switch between light and dark");
    await tab.press("繁體中文");
    await page.goto(new URL(cluster.address).origin);
    await tab.see(".status", "即時");
    assert.notEqual(await background(), light);
    await tab.press("English");
    await tab.press("Switch between light and dark");
    assert.equal(await background(), light);
  });

  scenario("A command wraps only at its spaces", async (openGuest) => {
    const guest = await openGuest(browser, `${cluster.address}#/lessons?id=01-first-keys`);
    const code = await guest.see(".command code", "--prefix");
    const lines = await code.evaluate((element) => {
      const found = [];
      for (let width = 20; width < 60; width++) {
        element.style.flex = `0 0 ${width}ch`;
        const flag = [...element.children].find((word) => word.textContent === "--prefix");
        const range = document.createRange();
        range.selectNodeContents(flag ?? element);
        found.push(range.getClientRects().length);
      }
      return found;
    });
    assert.equal(Math.max(...lines), 1);
  });

  scenario("Wrong addresses say what to do", async () => {
    await tab.visit("constructor");
    await tab.see(".empty", "no such view");
    await tab.visit("lessons", { id: "../../pom" });
    await tab.see(".empty", "Start this view over");
    await tab.visit("raft", { replay: "999999999" });
    await tab.see(".empty", "no longer kept");
    await tab.visit("registry", { rev: "999999999" });
    await tab.see(".empty", "doesn't exist yet");
    await tab.click("a", "Start this view over");
    await tab.see(".tree button", "/registry/");
  });

  scenario("The page runs the version of Preact that tsc checks it against", async () => {
    const { devDependencies } = JSON.parse(
      readFileSync(new URL("../../../package.json", import.meta.url), "utf8"),
    );
    assert.ok((await page.content()).includes(`/preact/${devDependencies.preact}/`));
  });
}
