package io.jarnetes.challenges.files;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Writes the scripts by which a student's shell starts our programs. */
public interface Launchers {
    void write(Path folder, List<String> programs) throws IOException;
}
