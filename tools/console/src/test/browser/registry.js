import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { base64 } from "./support/cluster.js";
import { scenariosIn } from "./support/scenario.js";

/** @param {import("./support/workshop.js").Workshop} workshop */
export function registry(workshop) {
  const { cluster, tab, page } = workshop;
  const scenario = scenariosIn(tab);

  const slider = page.getByRole("slider");

  scenario("Registry leads to an object by keyboard", async () => {
    await tab.visit("registry");
    await (await tab.see(".tree button", /^namespaces\/4$/)).press("ArrowRight");
    await tab.see(".tree a", "kube-system");
    await page.keyboard.press("ArrowDown");
    await page.keyboard.press("Enter");
    await tab.see("h1", "/registry/namespaces/default");
    await tab.see(".code", "kind: Namespace");
    await tab.see(".badge", "JSON");
    await page.getByLabel("managedFields").check();
    await tab.see(".code", "managedFields:");
    await tab.click(".tab", "Raw bytes");
    await tab.see(".hex", /^0000 +7b 22/);
  });

  scenario("The first screen leads to what fills etcd, and on by keyboard", async () => {
    await tab.visit("registry");
    await tab.see(".empty .usage-parts dt", /^Free pages \d/);
    assert.equal(await page.locator(".usage-bar").count(), 1);
    await tab.click("a", "What fills etcd");
    const key = "heavy/<img src=x onerror=alert(1)>";
    for (const letter of "abc") await cluster.put(key, letter.repeat(200_000));
    await tab.see("[aria-label='Largest keys'] a", `${key}600 kB`);
    const row = await tab.see("[aria-label=Types] a", "heavy/600 kB");
    const [current, history] = await row
      .locator(".usage-bar span")
      .evaluateAll((parts) => parts.map((part) => part.getBoundingClientRect().width));
    assert.equal(Math.round(Number(history) / Number(current)), 2);
    await tab.see(".command-bar", "registry du");
    await row.press("Enter");
    await tab.see(".tree a", "<img src=x");
    await page.locator("[aria-label=Namespaces] a").last().press("ArrowDown");
    await page.keyboard.press("Enter");
    await tab.see("h1", key);
    await cluster.etcd("kv/deleterange", { key: base64(key) });
  });

  scenario("Registry pages through a large folder, and searches it", async () => {
    await tab.visit("registry");
    await cluster.fill("many/", 150);
    await tab.see(".tree button", "many/150");
    await tab.visit("registry", { prefix: "many/" });
    await tab.press("More keys");
    await tab.see(".tree a", "000149");
    await tab.seeNo(".tree a", "000099");
    await tab.visit("lessons");
    await tab.visit("registry", { key: "many/000120" });
    await tab.see(".tree a[aria-current=true]", "000120");
    await tab.press("Previous keys");
    await tab.see(".tree a", "000000");

    await page.getByRole("searchbox").fill("MANY 00014");
    await tab.see(".panel-foot", /Keys: 11\D/);
    await page.getByRole("searchbox").press("ArrowDown");
    await tab.see(".tree a:focus", "000014");
    await page.getByRole("searchbox").fill("many 000149");
    await page.keyboard.press("Enter");
    await tab.see("h1", "many/000149");
    await page.getByRole("searchbox").fill("no-such-key");
    await tab.see(".empty", "No key matches");
  });

  scenario("Registry finds objects by kubectl's names, and explains their keys", async () => {
    await tab.visit("registry");
    await tab.see(".tree .about", "once called minions");
    await page.getByRole("searchbox").fill("svc/kubernetes");
    await tab.see(".tree a", "/registry/services/specs/default/kubernetes");
    await tab.see(".tree .about", "services/specs/ The Services themselves");
    await page.getByRole("searchbox").fill("nodes");
    await page.keyboard.press("Enter");
    await tab.see("h1", "/registry/minions/node-0");
    await tab.see(".panel-head .about", "once called minions");
  });

  scenario("Registry follows a key live, back in time, and up to compaction", async () => {
    const blue = await cluster.put("sky", "blue");
    await tab.visit("registry", { key: "sky" });
    await tab.see(".code", "blue");
    const grey = await cluster.put("sky", "grey");
    await tab.see(".code", "grey");
    await cluster.etcd("kv/deleterange", { key: base64("sky") });
    await tab.see(".badge", "Deleted at");
    await tab.seeNo(".tree a", "sky");
    await tab.see(".facts", /Written by.*Deleted by/);
    await page.getByRole("searchbox").fill("sky");
    await tab.see(".empty", "Only deleted keys match");
    await tab.click(".empty a", "Show deleted keys");
    await page.getByRole("searchbox").fill("");
    await tab.see(".tree del", "sky");
    await slider.fill(String(blue));
    await tab.see(".code", "blue");
    await tab.see(".tree span.name", "sky");
    await tab.press("One revision back");
    await tab.see(".empty", "doesn't exist at this revision");
    await tab.press("Back to now");
    await tab.click(".tab", "History");
    await tab.click(".write", "changed");
    await tab.see(".diff del", "blue");
    await tab.see(".diff ins", "grey");
    await cluster.etcd("kv/compaction", { revision: grey + 1 });
    await tab.see(".compacted", `Compacted before ${grey + 1}`);
    await tab.see(".empty", "Compaction has removed this revision");
  });

  scenario("Registry shows a binary key with its lease", async () => {
    const { ID } = await cluster.etcd("lease/grant", { TTL: 3600, ID: "9007199254740993" });
    await cluster.put(Buffer.from([0x62, 0, 0xff]), Buffer.from([0, 0xfe, 0x41]), ID);
    await tab.visit("registry", { tab: "raw" });
    await tab.click(".tree a", "b\\x00\\xff");
    await tab.see(".hex", /00 fe 41 +\.\.A/);
    await tab.see(".facts", /20000000000001, \d+ s left/);
    await tab.see(".command-bar", "No command for this");
  });

  scenario("A Secret stays masked until it is asked for, whatever the address says", async () => {
    await cluster.shell("kubectl create secret generic vault --from-literal=word=swordfish");
    const word = new RegExp(`swordfish|${base64("swordfish")}`);
    const key = "/registry/secrets/default/vault";
    for (const [form, selector] of Object.entries({ value: "pre.code", diff: ".diff" })) {
      await tab.visit("registry", { key, tab: form, reveal: "true" });
      await tab.see(selector, "word:");
      assert.doesNotMatch(await page.content(), word);
      await tab.press("Reveal");
      await tab.see(selector, word);
      await tab.press("Mask");
      assert.doesNotMatch(await page.content(), word);
    }
    await tab.see(".badge", "Encrypted");
    await tab.click(".tab", "Raw bytes");
    assert.doesNotMatch(await (await tab.see(".hex", "k8s:enc:")).innerText(), /^0040/m);
    await tab.press("Reveal");
    await tab.see(".hex", /^0040/m);
    await cluster.shell("kubectl create secret generic other --from-literal=word=swordfish");
    await tab.click(".tree a", "other");
    await tab.see(".notice", "is masked");
  });

  scenario("A Secret that isn't encrypted says so", async () => {
    const key = "/registry/secrets/default/plain";
    const metadata = { name: "plain", namespace: "default" };
    await cluster.put(
      key,
      JSON.stringify({ apiVersion: "v1", kind: "Secret", metadata, type: "in-clear" }),
    );
    await tab.visit("registry", { key, tab: "raw" });
    await tab.see(".badge", "Not encrypted in etcd");
    await tab.see(".notice", "Anybody who can read etcd");
    await tab.see(".caption", "Whoever reads etcd gets them all");
    await tab.press("Reveal");
    await tab.see(".hex", "apiVersion");
  });

  scenario("Hostile keys and values stay text, in the page and in the shell", async () => {
    const key = `<img src=x onerror=alert(1)>'"; $(touch hacked) \`touch hacked\` #&rev=1%+{key}鍵`;
    const value = "</pre><script>alert(2)</script><img src=x onerror=alert(3)>";
    await cluster.put(key, value);
    await tab.visit("registry");
    await tab.click(".tree a", key);
    await page.reload();
    await tab.see("h1", key);
    await tab.see(".code", value);
    await tab.see(".command-bar", "hacked");
    assert.ok((await cluster.shell(await tab.copy(".command-bar button"))).includes(value));
    assert.ok(!existsSync(`${cluster.folder}/hacked`));
    await tab.click(".facts a");
    await tab.see(".write", key);
    await tab.see(".diff", value);
    assert.equal(await page.locator("main img, main script").count(), 0);
  });

  scenario("Hostile names of objects stay text, and long ones keep the layout", async () => {
    const name = `<img src=x onerror=alert(1)>${"W".repeat(200)}`;
    await cluster.run(
      "kubectl",
      "create",
      "clusterrole",
      name,
      "--verb=get",
      "--resource=pods",
      "--field-manager=<img src=y>",
    );
    await tab.visit("ripple");
    await tab.click(".write", name);
    await tab.see("h1", name);
    await tab.click(".facts a");
    await tab.see(".key", name);
    assert.equal(await page.locator("main img").count(), 0);
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 1280);
  });
}
