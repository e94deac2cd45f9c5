import assert from "node:assert/strict";
import { scenariosIn } from "./support/scenario.js";

/** @param {import("./support/workshop.js").Workshop} workshop */
export function raft(workshop) {
  const { cluster, tab, page } = workshop;
  const scenario = scenariosIn(tab);

  /**
   * @param {string} name
   * @param {string} text
   */
  const seeBadge = (name, text) => tab.see(`.member[aria-label="${name}"] .badge`, text);

  async function mend() {
    await tab.press("Mend everything");
    await tab.seeNo(".member :is(.badge.bad, .badge.warn)");
    await tab.seeNo(".button.primary");
    await tab.see(".verdict", "leads");
  }

  scenario("Raft shows logs and messages, and replays a write", async () => {
    await tab.visit("raft");
    await tab.see(".verdict", "2 of 3 members");
    await tab.see(".log .applied");
    await page.locator(".packet").first().waitFor({ state: "attached" });
    for (let round = 0; round < 3; round++) {
      const oldest = await (await tab.see(".log .applied")).getAttribute("title");
      await cluster.fill("log/", 200);
      await tab.seeNo(`.log [title="${oldest}"]`);
      assert.equal(await page.locator(".log li").count(), 3 * 10);
    }
    await tab.click("a", "Replay the last write");
    await tab.click(".replay .row", "MsgAppResp");
    await tab.see(".packet", "AppResp");
    await tab.see(".replay .row", "commits up to");
  });

  scenario("A button's command does the same as the button", async () => {
    await tab.visit("raft");
    const name = await tab.whoIs("Follower");
    await tab.press("Slow down", tab.member(name));
    await seeBadge(name, "+200 ms");
    await page.mouse.move(0, 0);
    await tab.see(".command-bar", `member slow ${name}`);
    const command = await tab.copy(".command-bar button");
    await tab.press("Full speed", tab.member(name));
    await tab.seeNo(".badge", "+200 ms");
    await cluster.shell(command);
    await seeBadge(name, "+200 ms");
    await mend();
    assert.equal(await page.locator('.actions button:not([title*=" "])').count(), 0);
  });

  scenario("Raft moves the leader, and replays the election after its death", async () => {
    await tab.visit("raft");
    const name = await tab.whoIs("Follower");
    await tab.press("Make leader", tab.member(name));
    await tab.see(".verdict", `${name} leads`);
    await tab.press("Kill", tab.member(name));
    await seeBadge(name, "Killed");
    assert.notEqual(await tab.whoIs("Leader"), name);
    await tab.press("Start", tab.member(name));
    await seeBadge(name, "Follower");
    await tab.click(".journal a", `${name}: Kill`);
    await tab.click(".replay .row", "stands for election");
    await tab.see(".disc", /Candidate/);
    await tab.see(".disc", `${name}Killed`);
  });

  scenario("Without quorum the page says so and still reads, until all is mended", async () => {
    await tab.visit("raft");
    await tab.press("Stop", tab.member("etcd-1"));
    await seeBadge("etcd-1", "Stopped");
    await tab.press("Cut off", tab.member("etcd-2"));
    await tab.see(".verdict", "No quorum");
    await tab.visit("registry", { key: "/registry/namespaces/kube-public" });
    await page.reload();
    await tab.see(".trouble", "no quorum");
    await tab.see(".code", "name: kube-public");
    await tab.see(".root-cause", /quorum|etcd-[12]/);
    await tab.visit("raft");
    await tab.press("Pause", tab.member("etcd-3"));
    await seeBadge("etcd-3", "Paused");
    await mend();
    await tab.see(".status", "Live");
    await tab.visit("registry");
    await cluster.shell("for try in 1 2 3 4 5; do etcdctl put mended yes && break; done");
    await tab.see(".tree a", "mended");
  });
}
