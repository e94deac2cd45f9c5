import assert from "node:assert/strict";
import { scenariosIn } from "./support/scenario.js";

/** @param {import("./support/workshop.js").Workshop} workshop */
export function standalone(workshop) {
  const { browser, cluster, tab } = workshop;
  const scenario = scenariosIn(tab);

  scenario(
    "A read-only console shows commands, keeps Secrets masked, and reconnects",
    async (openGuest) => {
      const command = ["console", "--read-only", "--token-file", "token"];
      const first = await cluster.serve(...command);
      const token = (await cluster.run("cat", "token")).trim();
      const guest = await openGuest(browser, `${first.address.replace("TOKEN", token)}#/raft`);
      await guest.see(".badge", "Read-only");
      await guest.see(".notice", "run in other processes");
      await (await guest.see("button[aria-disabled=true]", "Make leader")).focus();
      await guest.see(".command-bar", "move-leader");
      await cluster.shell("kubectl create secret generic kept --from-literal=a=b");
      await guest.visit("registry", { key: "/registry/secrets/default/kept" });
      await guest.see(".notice", /masked in read-only mode\.$/);

      await first.stop();
      await guest.see(".status", "Reconnecting");
      await guest.see(".code", "kind: Secret");
      await cluster.put("meanwhile", "1");
      const second = await cluster.serve(...command, "--port", new URL(first.address).port);
      await guest.see(".status", "Live");
      await guest.see(".tree a", "meanwhile");
      await second.stop();
    },
  );

  scenario("A snapshot has keys and writes, but no members", async (openGuest) => {
    await cluster.put("saved", "for later");
    await cluster.shell(
      "ETCDCTL_ENDPOINTS=${ETCDCTL_ENDPOINTS%%,*} etcdctl snapshot save saved.db",
    );
    const { address, stop } = await cluster.serve("console", "--snapshot", "saved.db");
    const guest = await openGuest(browser, `${address}#/registry?key=saved`);
    await guest.see(".status", "Snapshot");
    await guest.see(".code", "for later");
    await guest.click(".facts a");
    await guest.see(".write", "saved");
    await guest.visit("registry");
    await guest.click("a", "What fills etcd");
    await guest.see("[aria-label=Types] a", "clusterroles");
    await guest.visit("raft");
    await guest.see(".empty", "A snapshot has no members");
    await stop();
  });

  scenario("A salvaged snapshot has its doubts marked, also for kubectl", async (openGuest) => {
    await cluster.put("on-a-lost-page", "1");
    await cluster.shell(`ETCDCTL_ENDPOINTS=\${ETCDCTL_ENDPOINTS%%,*} etcdctl snapshot save bad.db
      for at in $(grep -abo on-a-lost-page bad.db | cut -d: -f1); do
        dd if=/dev/zero of=bad.db bs=4096 seek=$((at / 4096)) count=1 conv=notrunc
      done`);
    const { address, stop } = await cluster.serve("console", "--snapshot", "bad.db", "--salvage");
    const guest = await openGuest(browser, `${address}#/registry?key=/registry/namespaces/default`);
    await guest.click(".notice summary");
    await guest.see(".notice", /Unreadable: \d+ of/);
    await guest.see(".tree .badge", "may be outdated");
    await guest.see(".panel-head .badge", "may have been deleted");
    await guest.see(".command-bar", "/bad.db --salvage");
    await stop();
    const kubectl = await cluster.shell("jarnetes open bad.db --salvage -- kubectl get ns 2>&1");
    assert.match(kubectl, /Warning: \d+ salvaged namespaces marked "may be outdated"/);
  });
}
