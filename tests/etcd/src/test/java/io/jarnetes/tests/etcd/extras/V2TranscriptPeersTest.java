package io.jarnetes.tests.etcd.extras;

import io.jarnetes.tests.etcd.mixed.ApiTranscriptPeersTest;
import org.junit.jupiter.api.Tag;

/** Checks that upstream's members answer like the transcripts of {@code etcd/extras}. */
@Tag("etcd")
class V2TranscriptPeersTest extends ApiTranscriptPeersTest {

    @Override
    protected String module() {
        return "etcd/extras";
    }
}
