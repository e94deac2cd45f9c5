package io.jarnetes.launcher.install;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** A script in the place of Java, and a file that ends like our jar. */
final class FakeJava {
    private FakeJava() {}

    static Path program(Path home, String script) throws IOException {
        Path java = Files.createDirectories(home.resolve("bin")).resolve("java");
        Files.writeString(java, "#!/bin/sh\n" + script + "\n");
        assertThat(java.toFile().setExecutable(true)).isTrue();
        return java;
    }

    /** Writes the file {@code release} of a JVM with this version. */
    static Jvm release(Path home, String version) throws IOException {
        Files.writeString(
                Files.createDirectories(home).resolve("release"),
                "IMPLEMENTOR=\"Acme, Inc.\"\nJAVA_RUNTIME_VERSION=\"%s+7\"\nJAVA_VERSION=\"%1$s\"\n"
                        .formatted(version));
        return Jvm.at(home);
    }

    /** A zip file's end has bytes that are special to shells. */
    static Path jar(Path file, String digest) throws IOException {
        String end = "\0\1\177\201\210\303\377*[\\'\"\n".repeat(12) + "sha256:" + digest;
        return Files.writeString(file, end, StandardCharsets.ISO_8859_1);
    }
}
