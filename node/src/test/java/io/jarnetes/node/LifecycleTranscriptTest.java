package io.jarnetes.node;

import io.jarnetes.tests.support.Transcripts;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Runs the transcripts of pods; {@link LifecycleTranscript} describes their commands. */
class LifecycleTranscriptTest {

    @TestFactory
    Stream<DynamicTest> transcripts() throws IOException {
        return Transcripts.of("src/test/testdata/lifecycle", LifecycleTranscript::new);
    }
}
