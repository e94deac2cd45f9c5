package io.jarnetes.etcd.server.apply;

import io.jarnetes.tests.support.Transcripts;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Runs the transcripts in {@code src/test/testdata/apply}: a line that begins with {@code >} is a
 * command (see {@link ApplyTranscript}), and the lines after it are its expected output. With
 * {@code -Drewrite=true} the files are written anew; a rewrite is committed only by someone who can
 * explain the difference.
 */
final class ApplierTest {

    @TestFactory
    Stream<DynamicTest> transcripts() throws IOException {
        return Transcripts.of("src/test/testdata/apply", () -> new ApplyTranscript()::run);
    }
}
