import assert from "node:assert/strict";
import { scenariosIn } from "./support/scenario.js";

/** @import { Tab } from "./support/browser.js" */

const KEY = "/registry/deployments/default/shown";

/**
 * The command at the bottom prints what the page shows.
 *
 * @param {import("./support/workshop.js").Workshop} workshop
 */
export function commands({ browser, cluster, tab, page }) {
  const scenario = scenariosIn(tab);

  /**
   * @param {Tab} from
   * @param {RegExp} [until]
   */
  async function run(from, until) {
    const command = await from.command();
    assert.notEqual(command, "");
    const { connect } = await from.ask("info");
    return cluster.newShell(`${connect}\n${command}`, until);
  }

  /**
   * @param {Tab} from
   * @param {string} selector
   */
  async function printsEach(from, selector) {
    await from.see(selector);
    const printed = await run(from);
    for (const text of await from.page.locator(selector).allInnerTexts())
      assert.ok(printed.includes(text.trim()), `${text} isn't in:\n${printed}`);
  }

  /** @param {Tab} from whose address has the key */
  async function throughTheTabs(from) {
    await from.see("pre.code", "kind: Deployment");
    await printsEach(from, "pre.code");
    await from.click(".tab", "History");
    await from.see(".write", "spec.replicas");
    await printsEach(from, ".write .number");
    await from.click(".write", "spec.replicas");
    await from.see(".diff del", /^- +replicas: 1/);
    await from.see(".diff ins", /^\+ +replicas: 0/);
    assert.match(await run(from), /^\+ +replicas: 0$/m);
  }

  scenario("Each view's command prints the same in a new shell", async () => {
    await cluster.shell(`kubectl create deployment shown --image=nginx
      kubectl rollout status deployment shown
      kubectl scale deployment shown --replicas=0
      kubectl wait --for=delete pods -l app=shown --timeout=5m`);
    await tab.visit("registry", { key: KEY });
    await tab.click(".tree button", /^leases\//);
    await tab.see(".command-bar", "/registry/leases/");
    assert.match(await run(tab), /^\/registry\/leases\/kube-system\/kube-scheduler$/m);
    await tab.click(`.tree a[title="${KEY}"]`);
    await tab.see(".command-bar", KEY);
    await throughTheTabs(tab);
    await tab.click(".tab", "Raw bytes");
    await tab.see(".hex", /^0000 +7b 22/);
    assert.match(await run(tab), /^000000 +7b +22/m);

    await tab.click(".tab", "YAML");
    await page.getByRole("slider").fill("2");
    await tab.see(".empty", "doesn't exist at this revision");
    assert.match(await run(tab), /wasn't there at revision 2;/);

    await tab.visit("registry", { q: "deploy,rs shown" });
    await tab.see(".tree a", "replicasets/");
    await printsEach(tab, ".tree a .name");
    await tab.visit("registry", { prefix: "/registry/pods/" });
    await tab.click("a", "What fills etcd");
    await tab.see(".usage-charts");
    assert.match(await run(tab), / \d+ +clusterroles$/m);

    await tab.visit("ripple");
    await page.waitForURL(/from=\d+/);
    await tab.see(".write:first-child", /Deployment shown.*spec.replicas/);
    const deletion = /^DELETE\n\/registry\/pods\/default\/shown-/m;
    assert.match(await run(tab, deletion), new RegExp(`^PUT\n${KEY}\n`));
    await tab.click(".write", "ReplicaSet shown-");
    await tab.see("h1", "ReplicaSet");
    assert.match(await run(tab), /^\+ +replicas: 0$/m);
    await page.getByLabel("Start at").selectOption("all");
    await tab.see(".command-bar", "watch");
    assert.match(await run(tab, deletion), deletion);

    await tab.visit("raft");
    const printed = await run(tab);
    for (const { endpoint } of (await tab.ask("raft")).members)
      assert.ok(printed.includes(endpoint));
  });

  scenario("The page and registry history name the same authors", async () => {
    const printed = await cluster.shell("jarnetes registry history deploy/shown -o json");
    await tab.visit("registry", { key: KEY, tab: "history" });
    await tab.see(".author", "deployment-controller (kube-controller-manager)");
    for (const { revision, by } of JSON.parse(printed).writes)
      await tab.see(`.write:has(.number:text-is("${revision}")) .author`, by.split(" ")[0]);
  });

  scenario("A snapshot's commands work in any folder", async (openGuest) => {
    await cluster.shell("etcdctl snapshot save shown.db");
    const { address, stop } = await cluster.serve("console", "--snapshot", "shown.db");
    const guest = await openGuest(browser, `${address}#/registry?key=${KEY}`);
    await throughTheTabs(guest);
    await guest.visit("registry", { prefix: "/registry/minions/" });
    await printsEach(guest, ".tree a[title^='/registry/minions/'] .name");
    await guest.visit("lessons");
    await guest.see(".notice", "shows a snapshot");
    assert.doesNotMatch(await (await guest.see(".lesson")).innerText(), /checks\.txt/);
    await stop();
  });

  scenario("After a compaction, the page says what only it still has", async () => {
    const revision = await cluster.put("later", "1");
    await cluster.etcd("kv/compaction", { revision });
    await tab.visit("registry", { key: KEY, tab: "history" });
    await tab.see(".compacted", `Compacted before ${revision}`);
    await tab.see(".notice", "History ends here");
    await printsEach(tab, ".write .number");
    await tab.click(".write");
    await tab.see(".notice", "Only this console still has it");
    await tab.see(`.tree a[title="${KEY}"]`);
    assert.equal(await tab.command(), "");
    await tab.click(".tab", "YAML");
    await printsEach(tab, "pre.code");

    await tab.visit("ripple", { from: "all" });
    await tab.see(".command-bar", "etcd has compacted some of this");
    assert.match(await run(tab, /^later$/m), /^PUT\nlater\n/);
  });
}
