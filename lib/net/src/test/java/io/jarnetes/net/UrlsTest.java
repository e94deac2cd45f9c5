package io.jarnetes.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class UrlsTest {

    @Test
    void thePathOfAUrlNamesASocketFileOnAnyDrive() {
        Path file = Path.of("etcd.sock").toAbsolutePath();
        assertThat(Urls.socketFile(file.toUri().getPath())).isEqualTo(file);
    }

    @Test
    void anAcceptedPeerUrlCanBeReadAgain() {
        for (String url :
                List.of(
                        "HTTP://a:1",
                        "http://[fe80::1%25eth0]:1",
                        "http://[fe80::1%eth0]:1",
                        "http://a%41:1")) {
            assertThat(Urls.isPeerUrl(url)).as(url).isTrue();
            URI read = Urls.ofMember(url);
            assertThat(Urls.ofMember(read.toString())).isEqualTo(read);
        }
        assertThat(Urls.isPeerUrl("http://a%zz:1")).isFalse();
    }
}
