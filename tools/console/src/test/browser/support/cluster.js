import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import https from "node:https";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";

const { JARNETES_RUNTIME } = process.env;
const JARNETES = JARNETES_RUNTIME
  ? join(JARNETES_RUNTIME, "bin/jarnetes")
  : fileURLToPath(new URL("../../../../../../hack/run", import.meta.url));

const VARIABLES = /^(ETCD|KUBECONFIG|JARNETES_(DATA|CHALLENGES|ETCDCTL))/;
const PATIENT = { ETCDCTL_DIAL_TIMEOUT: "60s", ETCDCTL_COMMAND_TIMEOUT: "60s" };

/** @param {string | Buffer} bytes */
export const base64 = (bytes) => Buffer.from(bytes).toString("base64");

/** A real `jarnetes up` in a temporary folder, and the ways in which a user reaches it. */
export class Cluster {
  folder = mkdtempSync(join(tmpdir(), "jarnetes-console-"));
  /** The console's, with its token. */
  address = "";
  /** Without the variables that would lead to the user's own cluster. */
  #env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !VARIABLES.test(name)));
  #agent = new https.Agent();
  /** @type {(() => Promise<unknown>)[]} */
  #stops = [];

  async start() {
    await this.serve("up", "--ephemeral-ports");
    // Where its output is not a terminal, `up` leaves out the token.
    this.address = readFileSync(join(this.folder, "jarnetes-data/console.url"), "utf8").trim();
    const exports = await this.run(JARNETES, "env", "--wait", "300");
    this.#env = JSON.parse(await this.shell(`${exports}\nnode -p 'JSON.stringify(process.env)'`));
    const [ca, cert, key] = ["CACERT", "CERT", "KEY"].map((name) =>
      readFileSync(this.#env[`ETCDCTL_${name}`] ?? ""),
    );
    this.#agent = new https.Agent({ ca, cert, key, keepAlive: true, maxSockets: 64 });
  }

  /**
   * Starts a command of Jarnetes, and waits until it prints a console's address.
   *
   * @param {string[]} args
   */
  async serve(...args) {
    // The page shows commands by the name under which hack/run was called: not this machine's path.
    const script = JARNETES_RUNTIME ? 'exec "$@"' : '. "$@"';
    const child = spawn("bash", ["-c", script, "jarnetes", JARNETES, ...args], {
      cwd: this.folder,
      env: this.#env,
      stdio: ["ignore", "pipe", "inherit"],
    });
    const ended = once(child, "exit");
    const stop = () => {
      child.kill();
      return ended;
    };
    this.#stops.push(stop);
    process.once("exit", stop);
    let output = "";
    /** @type {string} */
    const address = await new Promise((resolve, reject) => {
      child.stdout.on("data", (chunk) => {
        output += chunk;
        const found = /console.* (http:[^\s;]+)[\s;]/i.exec(output);
        if (found?.[1]) resolve(found[1]);
      });
      ended.then(() => reject(new Error(`jarnetes ${args[0]} has ended:\n${output}`)), reject);
    });
    return { address, stop };
  }

  /**
   * @param {string} program
   * @param {string[]} args
   */
  async run(program, ...args) {
    const env = { ...this.#env, ...PATIENT, JARNETES, KUBECACHEDIR: join(this.folder, "cache") };
    return (await promisify(execFile)(program, args, { cwd: this.folder, env })).stdout;
  }

  /** @param {string} line as a user would paste it */
  shell(line) {
    return this.run(
      "bash",
      "-ec",
      `jarnetes() { "$JARNETES" "$@"; }; etcdctl() { jarnetes etcdctl "$@"; }; ${line}`,
    );
  }

  /**
   * Runs lines in a shell that has none of the cluster's variables, in another folder.
   *
   * @param {string} lines
   * @param {RegExp} [until] ends a command that watches, once it has printed this
   */
  async newShell(lines, until) {
    const env = Object.entries(this.#env).filter(([name]) => !VARIABLES.test(name));
    const script = `jarnetes() { "$JARNETES" "$@"; }\n${lines}`;
    const child = spawn("bash", ["-c", script], {
      cwd: tmpdir(),
      env: { ...Object.fromEntries(env), ...PATIENT, JARNETES },
      detached: true,
      timeout: 90_000,
    });
    let output = "";
    /** @param {Buffer} chunk */
    const take = (chunk) => {
      const waiting = !until?.test(output);
      output += chunk;
      if (waiting && until?.test(output)) process.kill(-Number(child.pid));
    };
    child.stdout.on("data", take);
    child.stderr.on("data", take);
    await once(child, "close");
    return output;
  }

  /**
   * Calls etcd's JSON gateway, which spares a start of etcdctl.
   *
   * @param {string} method
   * @param {object} body
   */
  async etcd(method, body) {
    const endpoint = this.#env.ETCDCTL_ENDPOINTS?.split(",")[0];
    const call = https.request(`${endpoint}/v3/${method}`, { method: "POST", agent: this.#agent });
    const [response] = await once(call.end(JSON.stringify(body)), "response");
    const answer = await text(response);
    if (response.statusCode !== 200) throw new Error(`${method}: ${answer}`);
    return JSON.parse(answer);
  }

  /**
   * @param {string | Buffer} key
   * @param {string | Buffer} value
   * @param {string} [lease]
   * @returns {Promise<number>} the revision
   */
  async put(key, value, lease) {
    return Number(
      (await this.etcd("kv/put", { key: base64(key), value: base64(value), lease })).header
        .revision,
    );
  }

  /**
   * @param {string} prefix followed by six digits
   * @param {number} count a multiple of 50
   */
  async fill(prefix, count) {
    for (let done = 0; done < count; done += 50) {
      const success = Array.from({ length: 50 }, (_, n) => ({
        requestPut: {
          key: base64(prefix + String(done + n).padStart(6, "0")),
          value: base64("x".repeat(100)),
        },
      }));
      await this.etcd("kv/txn", { success });
    }
  }

  async stop() {
    this.#agent.destroy();
    await Promise.all(this.#stops.map((stop) => stop()));
    rmSync(this.folder, { recursive: true });
  }
}
