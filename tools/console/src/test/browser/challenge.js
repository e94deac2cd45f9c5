import assert from "node:assert/strict";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { Cluster } from "./support/cluster.js";
import { scenariosIn } from "./support/scenario.js";

/** @import { Tab } from "./support/browser.js" */

const MARKUP = "<img src=x onerror=alert(1)>";
const FILES = {
  "challenge.yaml": `
topic: etcd
level: 1
cluster: {members: 3, nodes: 1}
setup: [{stop: kube-apiserver}, {stop: etcd-2}, {stop: etcd-3}]
goals:
  - {text: "Writes work. ${MARKUP}", zh-TW: 可以寫入。, checks: [{writable: {}}]}
  - {text: The ticket is closed., zh-TW: 工單已結案。, checks: [{exists: {object: configmap/ticket}}]}
`,
  "task.md": `# Monday ${MARKUP}\n\n${MARKUP}\n\n[link](javascript:alert(1)) ![plan](https://a.invalid/x)`,
  "hints.md": `## 1\nFirst clue ${MARKUP}\n## 2\nSecond clue\n## 3\nThird clue`,
  "solution.md": `The whole answer.\n\n    ${"wide ".repeat(40)}\n\n\`\`\`sh\njarnetes member start etcd-2\n\`\`\``,
};

/** @param {import("./support/workshop.js").Workshop} workshop */
export function challenge({ browser, tab }) {
  const scenario = scenariosIn(tab);

  scenario("An ordinary cluster has no challenge", async () => {
    await tab.visit("challenge");
    await tab.see(".empty", "no such view");
    await tab.seeNo(".top a", "Challenge");
  });

  scenario(
    "A teacher's challenge is solved without a quorum, and the tab follows",
    async (openGuest) => {
      const cluster = new Cluster();
      try {
        const guest = await openGuest(browser, await start(cluster));
        await readTask(guest);
        await findNoCure(guest);
        const connect = await guest.copy(".connect button");
        await cluster.shell(`${connect}; jarnetes member start etcd-2 etcd-3 kube-apiserver`);
        await revealHints(guest, cluster);
        await guest.see(".goals", "2 of 3 met");
        await guest.seeNo(".solved");
        await cluster.shell(
          `${connect}; for try in $(seq 90); do kubectl create configmap ticket || kubectl get configmap ticket && break; sleep 1; done`,
        );
        await guest.see(".solved", "Solved");
        await guest.see(".explanation", "The whole answer");
        const goals = guest.page.locator(".goals");
        assert.ok(await goals.evaluate((panel) => panel.scrollWidth <= panel.clientWidth));
        await cluster.shell("jarnetes challenge stop");
        await guest.see(".trouble .command", "challenge start");
        await guest.seeNo(".goal.met");
        await cluster.shell(`${connect}; jarnetes challenge start first-day --ephemeral-ports`);
        await guest.see(".task", "First day");
        await guest.see("button", "Show hint 1 of 3");
      } finally {
        await cluster.shell("jarnetes challenge stop || true");
        await cluster.stop();
      }
    },
  );
}

/**
 * @param {Cluster} cluster
 * @returns {Promise<string>} the console's address
 */
async function start(cluster) {
  for (const [name, text] of Object.entries(FILES)) {
    const file = join(cluster.folder, "monday", name);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, `${text}\n`);
  }
  await cluster.shell("jarnetes challenge start ./monday --ephemeral-ports");
  return readFileSync(join(cluster.folder, "jarnetes-challenges/console.url"), "utf8").trim();
}

/** @param {Tab} guest */
async function readTask(guest) {
  await guest.see(".task", `Monday ${MARKUP}${MARKUP}link plan`);
  await guest.see(".goal", `Not metWrites work. ${MARKUP}`);
  await guest.see(".goal p", /\w/);
  assert.equal(await guest.page.locator("main :is(img, a)").count(), 0);
  await guest.press("繁體中文");
  await guest.see(".goal", "未達成可以寫入。");
  await guest.press("English");
}

/**
 * @param {Tab} guest
 * @param {Cluster} cluster
 */
async function revealHints(guest, cluster) {
  await (await guest.see("button", "Show hint 1 of 3")).press("Enter");
  await guest.see(".hint:focus", `First clue ${MARKUP}`);
  const [answer, printed] = await Promise.all([
    guest.page.waitForResponse(/api\/challenge\?/),
    cluster.shell("jarnetes challenge hint"),
  ]);
  assert.match(printed, /Second clue/);
  assert.doesNotMatch(await answer.text(), /Third clue|whole answer|member start/);
  await guest.see(".hint", "Second clue");
  await guest.press("Show hint 3 of 3");
  await guest.see(".hints .command", "challenge solution");
}

/** @param {Tab} guest */
async function findNoCure(guest) {
  await guest.click(".root-cause", "Symptoms");
  const findings = await guest.see(".finding-list", /not healthy.*etcd-3.*challenge hint/);
  assert.doesNotMatch(await findings.innerText(), /on purpose|member start/);
  await guest.page.keyboard.press("Escape");
  await guest.click(".top a", "Raft");
  await guest.see('.toolbar:has([aria-disabled="true"])', "Off in a challenge");
  await guest.click(".top a", "Challenge");
}
