package io.jarnetes.tests.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Keys and certificates as people make them: with openssl. */
public final class OpenSsl {

    private static final boolean INSTALLED = isInstalled();

    private OpenSsl() {}

    /** The program's name. Skips the calling test on a machine without OpenSSL 3 or newer. */
    public static String program() {
        assumeTrue(INSTALLED, "this test needs OpenSSL 3 or newer");
        return "openssl";
    }

    /** The openssl of macOS is LibreSSL, which lacks some of the flags. */
    private static boolean isInstalled() {
        try (InputStream out = new ProcessBuilder("openssl", "version").start().getInputStream()) {
            return new String(out.readAllBytes(), StandardCharsets.UTF_8)
                    .matches("(?s)OpenSSL [3-9].*");
        } catch (IOException _) {
            return false;
        }
    }

    /** Runs openssl in a folder, with words that are separated by blanks; returns its output. */
    public static String run(Path folder, String words) throws Exception {
        List<String> command = new ArrayList<>(List.of(program()));
        command.addAll(List.of(words.split(" ")));
        Process process =
                new ProcessBuilder(command)
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .start();
        try (InputStream out = process.getInputStream()) {
            String text = new String(out.readAllBytes(), StandardCharsets.UTF_8);
            assertThat(process.waitFor()).as(text).isZero();
            return text;
        }
    }

    /**
     * A key and a certificate, {@code NAME.key} and {@code NAME.crt}.
     *
     * @param algorithm words for {@code openssl genpkey}
     * @param issuer the name of who signs; its own name for a certificate that signs itself
     * @param extensions lines of openssl's configuration
     */
    public static void certificate(
            Path folder, String name, String algorithm, String issuer, int days, String extensions)
            throws Exception {
        run(folder, "genpkey -algorithm " + algorithm + " -out " + name + ".key");
        run(folder, "req -new -key " + name + ".key -subj /CN=" + name + " -out " + name + ".csr");
        Files.writeString(folder.resolve(name + ".ext"), extensions);
        String signer =
                issuer.equals(name)
                        ? " -signkey " + name + ".key"
                        : " -CA " + issuer + ".crt -CAkey " + issuer + ".key -CAcreateserial";
        run(
                folder,
                "x509 -req -in %1$s.csr%2$s -days %3$d -extfile %1$s.ext -out %1$s.crt"
                        .formatted(name, signer, days));
    }
}
