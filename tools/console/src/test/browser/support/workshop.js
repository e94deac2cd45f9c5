import { Tab, launch } from "./browser.js";
import { Cluster } from "./cluster.js";

/** @typedef {Awaited<ReturnType<typeof openWorkshop>>} Workshop */

/** A new cluster, with its console open in a browser. */
export async function openWorkshop() {
  const browser = await launch();
  const cluster = new Cluster();
  async function close() {
    await browser.close();
    await cluster.stop();
  }
  try {
    await cluster.start();
    const tab = await Tab.open(browser, cluster.address);
    await tab.see(".status", "Live");
    return { cluster, browser, tab, page: tab.page, close };
  } catch (error) {
    await close();
    throw error;
  }
}

/**
 * Creates a Deployment while Ripple is open, and waits until it shows all writes.
 *
 * @param {Workshop} workshop
 */
export async function watchDeployment({ cluster, tab }) {
  await tab.visit("ripple");
  await cluster.shell(
    "kubectl create deployment web --image=nginx --replicas=2; kubectl rollout status deployment web",
  );
  await tab.see(".write", /Deployment web.*availableReplicas/);
}
