package io.jarnetes.etcd.server.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ClientDescriptorsTest {
    @Test
    void someAreLeftForFilesAndPeers() {
        ClientDescriptors descriptors =
                new ClientDescriptors("Max open files   400   4096   files");
        List<EmbeddedChannel> admitted =
                Stream.generate(EmbeddedChannel::new)
                        .limit(400)
                        .filter(descriptors::admit)
                        .toList();
        assertThat(admitted).hasSize(250);
        admitted.getFirst().close();
        assertThat(descriptors.admit(new EmbeddedChannel())).isTrue();
    }
}
