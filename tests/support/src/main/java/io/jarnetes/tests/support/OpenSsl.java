package io.jarnetes.tests.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Keys and certificates as people make them: with openssl. */
public final class OpenSsl {

    private OpenSsl() {}

    /** Runs openssl in a folder, with words that are separated by blanks. */
    public static void run(Path folder, String words) throws Exception {
        List<String> command = new ArrayList<>(List.of("openssl"));
        command.addAll(List.of(words.split(" ")));
        Process process =
                new ProcessBuilder(command)
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .start();
        try (InputStream out = process.getInputStream()) {
            String text = new String(out.readAllBytes(), StandardCharsets.UTF_8);
            assertThat(process.waitFor()).as(text).isZero();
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
