package io.jarnetes.etcd.raft;

import io.jarnetes.tests.support.Transcripts;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Replays the transcripts of {@code src/test/testdata/raft}: a line that begins with {@code >} is a
 * command (see {@link Transcript}), the lines after it are what it must print. With {@code
 * -Drewrite=true} the files are written anew; a rewrite is committed only by someone who can
 * explain the difference.
 */
final class TranscriptTest {

    @TestFactory
    Stream<DynamicTest> transcripts() throws IOException {
        return Transcripts.of("src/test/testdata/raft", () -> new Transcript()::run);
    }
}
