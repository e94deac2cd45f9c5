package io.jarnetes.controllermanager.daemonset;

import io.jarnetes.tests.support.Transcripts;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Runs the transcripts of DaemonSets; {@link DaemonTranscript} describes their commands. */
class DaemonTranscriptTest {

    @TestFactory
    Stream<DynamicTest> transcripts() throws IOException {
        return Transcripts.of("src/test/testdata/daemonset", DaemonTranscript::new);
    }
}
