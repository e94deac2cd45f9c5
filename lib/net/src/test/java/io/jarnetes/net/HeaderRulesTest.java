package io.jarnetes.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.http.HttpHeaderValidationUtil;
import org.junit.jupiter.api.Test;

class HeaderRulesTest {
    /** Servers and raft's peers leave these checks to Netty's codecs. */
    @Test
    void nettyAllowsTheSameCharacters() {
        for (char c = 0; c <= 0xff; c++) {
            String text = "a" + c + "b";
            assertThat(HeaderRules.isToken(text))
                    .as("name with %d", (int) c)
                    .isEqualTo(HttpHeaderValidationUtil.validateToken(text) < 0);
            assertThat(HeaderRules.isValue(text))
                    .as("value with %d", (int) c)
                    .isEqualTo(HttpHeaderValidationUtil.validateValidHeaderValue(text) < 0);
        }
    }
}
