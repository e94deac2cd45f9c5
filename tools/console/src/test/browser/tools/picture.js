import { readFileSync } from "node:fs";
import { join } from "node:path";
import { openWorkshop, watchDeployment } from "../support/workshop.js";

const workshop = await openWorkshop();
const { cluster, tab, page } = workshop;

/** @param {string} name */
async function save(name) {
  await page.mouse.move(0, 0);
  await page.screenshot({ path: `${process.argv[2]}/${name}.png` });
}

async function ripple() {
  // The first Deployment loads classes, so its times aren't typical.
  await cluster.shell(
    "kubectl create deployment first --image=nginx; kubectl rollout status deployment first; kubectl delete deployment first --cascade=foreground",
  );
  await watchDeployment(workshop);
  // The newest start, since a fast machine counts the deletion as part of the latest command.
  await page.getByLabel("Start at").selectOption({ index: 2 });
  await tab.see("h1", "Deployment web");
  await tab.click(".tab", "Way through Raft");
  await tab.see(".way li", "responds");
  await save("console");
}

async function raft() {
  await tab.visit("raft");
  await tab.press("Cut off", tab.member(await tab.whoIs("Leader")));
  await tab.see(".journal", "votes for");
  await tab.see(".verdict.good");
  await page.locator(".packet").first().waitFor({ state: "attached" });
  await save("raft");
}

async function challenge() {
  await cluster.shell("jarnetes challenge start first-day --ephemeral-ports");
  try {
    await page.goto(readFileSync(join(cluster.folder, "jarnetes-challenges/console.url"), "utf8"));
    await tab.press("Show hint 1 of 3");
    await cluster.shell("jarnetes challenge solution --commands | sh -e");
    await tab.see(".explanation");
    await save("challenge");
  } finally {
    await cluster.shell("jarnetes challenge stop");
  }
}

try {
  await ripple();
  await raft();
  await challenge();
} finally {
  await workshop.close();
}
