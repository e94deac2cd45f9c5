package io.jarnetes.net.kubeconfig;

import io.jarnetes.base.tls.Tls;
import io.jarnetes.base.yaml.Yaml;
import io.jarnetes.base.yaml.YamlException;
import io.jarnetes.os.Platform;
import io.jarnetes.text.GoQuote;
import io.jarnetes.text.pem.TlsException;
import java.io.File;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** A program that prints credentials: {@code exec} of a kubeconfig's user. */
final class ExecPlugin {
    private static final String V1 = "client.authentication.k8s.io/v1";
    private static final String BETA = V1 + "beta1";
    private static final int MAX_OUTPUT_BYTES = 1 << 20;
    private static final int LIMIT_SECONDS = 60;

    private final Section settings;

    /**
     * What the program has printed.
     *
     * @param token unset if there is only a certificate
     */
    record Issued(Source token, Optional<Tls.Identity> identity, Instant expires) {}

    private ExecPlugin(Section settings) {
        this.settings = settings;
    }

    static ExecPlugin read(Section exec) throws IOException {
        String required = " must be specified for %s to use exec authentication plugin";
        String version = exec.text("apiVersion");
        String mode = exec.text("interactiveMode");
        exec.refuseIf(exec.text("command").isEmpty(), "command" + required);
        exec.refuseIf(version.isEmpty(), "apiVersion" + required);
        exec.refuseIf(
                !version.equals(V1) && !version.equals(BETA),
                "exec plugin: invalid apiVersion " + GoQuote.of(version));
        for (JsonNode variable : exec.tree().path("env")) {
            exec.refuseIf(
                    Section.text(variable.path("name")).isEmpty(), "env variable name" + required);
        }
        exec.refuseIf(mode.isEmpty() && version.equals(V1), "interactiveMode" + required);
        exec.refuseIf(
                mode.equals("Always"),
                "exec plugin cannot support interactive mode: servers don't read standard input");
        exec.refuseIf(
                !mode.matches("|Never|IfAvailable"),
                "invalid interactiveMode for %s: " + GoQuote.of(mode));
        return new ExecPlugin(exec);
    }

    /** Runs the program, and waits for it. */
    Issued run(ClusterEntry cluster) throws IOException {
        try {
            return issued(Yaml.read(output(start(cluster))).tree());
        } catch (YamlException e) {
            // The cause is left out, because it may quote a secret.
            throw new IOException("getting credentials: decoding stdout: neither JSON nor YAML");
        } catch (IOException | InvalidPathException | TlsException | DateTimeException e) {
            throw new IOException("getting credentials: " + e.getMessage(), e);
        }
    }

    private Process start(ClusterEntry cluster) throws IOException {
        String command = settings.text("command");
        List<String> words = new ArrayList<>(settings.texts("args"));
        boolean isPath = command.contains("/") || command.contains(File.separator);
        words.addFirst(isPath ? settings.folder().resolve(command).toString() : command);
        ProcessBuilder builder =
                Platform.current().process(words).redirectError(ProcessBuilder.Redirect.INHERIT);
        for (JsonNode variable : settings.tree().path("env")) {
            builder.environment()
                    .put(Section.text(variable.path("name")), Section.text(variable.path("value")));
        }
        builder.environment().put("KUBERNETES_EXEC_INFO", info(cluster));
        try {
            return builder.start();
        } catch (IOException e) {
            throw new IOException(
                    ("exec: " + e.getMessage() + "\n\n" + settings.text("installHint")).strip(), e);
        }
    }

    private String info(ClusterEntry cluster) {
        ObjectNode info = JsonNodeFactory.instance.objectNode();
        info.put("kind", "ExecCredential").put("apiVersion", settings.text("apiVersion"));
        ObjectNode spec = info.putObject("spec");
        if (settings.flag("provideClusterInfo")) {
            cluster.describe(spec.putObject("cluster"));
        }
        spec.put("interactive", false);
        return info.toString();
    }

    /**
     * Another thread reads, because reading from a pipe has no time limit and can't be interrupted.
     */
    private byte[] output(Process process) throws IOException {
        String program = "exec: executable " + settings.text("command");
        FutureTask<byte[]> output = new FutureTask<>(() -> readToExit(process));
        Thread.ofPlatform().daemon().name("credential-plugin").start(output);
        try {
            return output.get(LIMIT_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw new IOException(program + " didn't end within " + LIMIT_SECONDS + "s", e);
        } catch (ExecutionException e) {
            throw new IOException(program + " " + output.exceptionNow().getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("context canceled", e);
        } finally {
            process.destroyForcibly();
        }
    }

    private static byte[] readToExit(Process process) throws IOException, InterruptedException {
        process.getOutputStream().close();
        byte[] bytes = process.getInputStream().readNBytes(MAX_OUTPUT_BYTES + 1);
        if (bytes.length > MAX_OUTPUT_BYTES) {
            throw new IOException("printed more than " + MAX_OUTPUT_BYTES + " bytes");
        }
        if (process.waitFor() != 0) {
            throw new IOException("failed with exit code " + process.exitValue());
        }
        return bytes;
    }

    private Issued issued(JsonNode output) throws IOException {
        String version = Section.text(output.path("apiVersion"));
        if (!version.equals(settings.text("apiVersion"))) {
            throw new IOException(
                    "exec plugin is configured to use API version %s, plugin returned version %s"
                            .formatted(settings.text("apiVersion"), version));
        }
        JsonNode status = output.path("status");
        if (!status.isObject()) {
            throw new IOException("exec plugin didn't return a status field");
        }
        Source token = Source.of(Section.text(status.path("token")));
        Source certificate = Source.of(Section.text(status.path("clientCertificateData")));
        Source key = Source.of(Section.text(status.path("clientKeyData")));
        if (certificate.isSet() != key.isSet()) {
            throw new IOException("exec plugin returned only certificate or key, not both");
        }
        if (!token.isSet() && !key.isSet()) {
            throw new IOException("exec plugin didn't return a token or cert/key pair");
        }
        String expires = Section.text(status.path("expirationTimestamp"));
        return new Issued(
                token,
                new UserEntry(certificate, key, token).identity(),
                expires.isEmpty() ? Instant.MAX : Instant.parse(expires));
    }
}
