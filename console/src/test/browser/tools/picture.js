import { openWorkshop, watchDeployment } from "../support/workshop.js";

const workshop = await openWorkshop();
const { cluster, tab, page } = workshop;
try {
  // The first Deployment loads classes, so its times aren't typical.
  await cluster.shell(
    "kubectl create deployment first --image=nginx; kubectl rollout status deployment first; kubectl delete deployment first --cascade=foreground",
  );
  await watchDeployment(workshop);
  await tab.click(".tab", "Way through Raft");
  await tab.see(".way li", "responds");
  await page.screenshot({ path: process.argv[2] });
} finally {
  await workshop.close();
}
