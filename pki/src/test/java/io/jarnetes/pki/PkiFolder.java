package io.jarnetes.pki;

import io.jarnetes.tests.support.OpenSsl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A folder of certificates, for tests to examine. */
public record PkiFolder(Path dir) {

    /** Runs openssl in this folder and returns its output; it must succeed. */
    public String openssl(String words) throws Exception {
        return OpenSsl.run(dir, words);
    }

    /** The contents of all files, by their paths within the folder. */
    public Map<String, String> contents() throws IOException {
        Map<String, String> contents = new TreeMap<>();
        try (Stream<Path> files = Files.walk(dir)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                contents.put(dir.relativize(file).toString(), Files.readString(file));
            }
        }
        return contents;
    }
}
