import assert from "node:assert/strict";
import { scenariosIn } from "./support/scenario.js";

/** @param {import("./support/workshop.js").Workshop} workshop */
export function findings({ browser, cluster, tab, page }) {
  const scenario = scenariosIn(tab);

  scenario("Findings are text, with labels in the page's language", async (openGuest) => {
    const markup = "<img src=x onerror=alert(1)>";
    const guest = await openGuest(browser, "about:blank", { locale: "zh-TW" });
    const json = {
      findings: [{ cause: markup, effects: [markup], commands: [markup] }],
      faults: [],
    };
    await guest.page.route("**/api/findings", (route) => route.fulfill({ json }));
    await guest.page.goto(cluster.address);
    await guest.click(".root-cause", "1 個問題");
    await guest.see(".finding-list", `原因${markup}影響${markup}下一步${markup}`);
    assert.equal(await guest.page.locator(".findings img").count(), 0);
    await guest.page.keyboard.press("Escape");
    await guest.seeNo(".finding-list:popover-open");
    await guest.visit("raft");
    await guest.click(".root-cause");
    await guest.see(".finding-list:popover-open");
    await guest.page.locator(".toolbar button").click({ trial: true });
    await guest.click(".command-bar strong");
    await guest.seeNo(".finding-list:popover-open");
  });

  scenario("A lost CA is named, and the views go on with the new one", async () => {
    await cluster.shell("rm jarnetes-data/pki/etcd/ca.*");
    await tab.visit("registry");
    await tab.click(".root-cause", "etcd/ca");
    const commands = page.locator(".finding-list dl:first-child code");
    await commands.first().waitFor();
    await cluster.shell((await commands.allTextContents()).join("\n"));
    await tab.seeNo(".root-cause", "etcd/ca");
    await cluster.shell("for try in 1 2 3 4 5; do etcdctl put certified yes && break; done");
    await tab.see(".tree a", "certified");
  });
}
