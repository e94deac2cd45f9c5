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

  scenario("A replay shows a leader that hands over, and then stops", async () => {
    await tab.visit("raft");
    const name = await tab.whoIs("Leader");
    await tab.visit("lessons");
    await cluster.shell(`jarnetes member stop ${name}`);
    await tab.visit("raft");
    await tab.click(".journal a", `${name}: Stop`);
    await tab.see(".verdict", "Now:");
    await tab.see(".members .notice", "as they are now");
    await tab.click(".replay .row", "MsgTimeoutNow");
    await tab.see(".packet.good", /^TimeoutNow$/);
    await tab.see(".disc", `${name}Stopping`);
    await tab.click("a", "Back to live");
    await mend();
  });

  scenario("A fault and its repair show at once, and move no button", async () => {
    await page.setViewportSize({ width: 1024, height: 720 });
    await tab.visit("raft");
    const name = await tab.whoIs("Follower");
    // No examination ends, so the header can't have it from one.
    await page.route("**/api/findings", () => {});
    const places = () =>
      page
        .locator("[data-slot=cut]")
        .evaluateAll((all) => all.map((one) => one.getBoundingClientRect().toJSON()));
    const before = await places();
    await tab.member(name).getByRole("button", { name: "Cut off" }).dblclick({ delay: 300 });
    await tab.see(".root-cause", `${name}: Cut off`);
    await tab.press("Slow down", tab.member(name));
    await tab.member(name).getByRole("button", { name: "Kill" }).dblclick();
    await seeBadge(name, "Killed");
    await seeBadge(name, "Cut off");
    await tab.press("Pause", tab.member(await tab.whoIs("Leader")));
    await tab.see(".status", "No quorum");
    await tab.see(".root-cause", "Problems: 2");
    assert.deepEqual(await places(), before);
    await mend();
    await tab.seeNo(".root-cause");
    await page.unroute("**/api/findings");
    await page.setViewportSize({ width: 1280, height: 720 });
    await page.reload();
  });

  scenario("While no member runs, the header and the view say that etcd is away", async () => {
    await cluster.shell("jarnetes member stop etcd-1 etcd-2 etcd-3");
    assert.equal((await tab.ask("raft")).status, "away");
    await page.reload();
    assert.equal(await (await tab.see(".status:has(.bad, .good)")).innerText(), "etcd is away");
    await tab.see(".verdict", "etcd is away");
    await mend();
    await tab.see(".status", "Live");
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

  scenario("In no replay does a member act while it is stopped, or on a lost message", async () => {
    const { events } = await tab.ask("raft/events");
    const faults = events.filter(({ type }) => type === "fault");
    assert.ok(faults.length > 10);
    for (const { seq } of faults) checkReplay((await tab.ask("raft/replay", `start=${seq}`)).steps);
  });
}

/** @param {Api.ReplayStep[]} steps */
function checkReplay(steps) {
  assert.ok(steps.length > 0);
  steps.forEach((step, at) => {
    if (step.type === "fault") return;
    const shown = JSON.stringify(step);
    const actor = step.members.find(({ name }) => name === step.member);
    assert.match(actor?.state ?? "", /^(running|stopping)$/, shown);
    if (step.type !== "vote" || step.candidate === step.member) return;
    const requests = steps
      .slice(0, at)
      .flatMap((earlier) => (earlier.type === "message" ? [earlier] : []))
      .filter(
        ({ message, to, term }) =>
          message === "MsgVote" && to === step.member && term === step.term,
      );
    assert.ok(requests.length === 0 || requests.some(({ lost }) => !lost), shown);
  });
}
