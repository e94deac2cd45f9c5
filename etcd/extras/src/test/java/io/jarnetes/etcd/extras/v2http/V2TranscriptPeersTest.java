package io.jarnetes.etcd.extras.v2http;

import io.jarnetes.etcd.server.mixed.ApiTranscriptPeersTest;
import org.junit.jupiter.api.Tag;

/** Checks that upstream's members answer like the transcripts in this module's folder. */
@Tag("peers")
class V2TranscriptPeersTest extends ApiTranscriptPeersTest {}
