package io.jarnetes.cluster.directory;

import io.jarnetes.cluster.text.UserException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The components and nodes that a start leaves stopped. */
public record StoppedFile(Policy policy) {
    private Path file() {
        return policy.stoppedFile().orElseThrow();
    }

    public List<String> names() {
        try {
            return policy.stoppedFile().isPresent() && Files.exists(file())
                    ? Files.readAllLines(file())
                    : List.of();
        } catch (IOException e) {
            throw UserException.because(file() + " can't be read", e);
        }
    }

    public void add(String name) {
        List<String> names = new ArrayList<>(names());
        names.add(name);
        write(names);
    }

    public void remove(List<String> started) {
        List<String> names = new ArrayList<>(names());
        if (names.removeAll(started)) {
            write(names);
        }
    }

    private void write(List<String> names) {
        try {
            PrivateFile.writeDurably(file(), String.join("\n", names));
        } catch (IOException e) {
            throw UserException.because(file() + " can't be written", e);
        }
    }
}
