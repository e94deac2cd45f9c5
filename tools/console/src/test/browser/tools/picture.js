import { openWorkshop, watchDeployment } from "../support/workshop.js";

const workshop = await openWorkshop();
const { cluster, tab, page } = workshop;
try {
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
  await page.screenshot({ path: process.argv[2] });
} finally {
  await workshop.close();
}
