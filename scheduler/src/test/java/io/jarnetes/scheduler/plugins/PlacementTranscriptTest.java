package io.jarnetes.scheduler.plugins;

import io.jarnetes.tests.support.Transcripts;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Runs the transcripts of filters and scores; {@link PlacementTranscript} describes their commands.
 */
class PlacementTranscriptTest {

    @TestFactory
    Stream<DynamicTest> transcripts() throws IOException {
        return Transcripts.of("src/test/testdata/placement", PlacementTranscript::new);
    }
}
