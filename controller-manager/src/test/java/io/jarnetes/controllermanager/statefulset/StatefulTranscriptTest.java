package io.jarnetes.controllermanager.statefulset;

import io.jarnetes.tests.support.Transcripts;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Runs the transcripts of StatefulSets; {@link StatefulTranscript} describes their commands. */
class StatefulTranscriptTest {

    @TestFactory
    Stream<DynamicTest> transcripts() throws IOException {
        return Transcripts.of("src/test/testdata/statefulset", StatefulTranscript::new);
    }
}
